package io.balsa.compare.environment;

import com.sun.management.OperatingSystemMXBean;
import io.balsa.compare.environment.Environment.DataDisk;
import io.balsa.compare.environment.Environment.Jvm;
import io.balsa.compare.platform.ForeignText;
import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the {@link Environment} of this machine. Linux provides all values. Other systems provide only some of them. */
public final class EnvironmentReader {
    private static final Path CPU_INFO = Path.of("/proc/cpuinfo");
    private static final Path MEMORY_INFO = Path.of("/proc/meminfo");
    private static final Path MOUNTS = Path.of("/proc/self/mounts");
    private static final Path GOVERNOR = Path.of("/sys/devices/system/cpu/cpu0/cpufreq/scaling_governor");
    private static final Path CLOCK_SOURCE =
            Path.of("/sys/devices/system/clocksource/clocksource0/current_clocksource");
    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
    private static final Path OS_RELEASE = Path.of("/etc/os-release");

    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

    private static volatile String quota = "";

    private EnvironmentReader() {}

    /** Adds a quota of this process to the name of the processor, so that its results are never compared with those of the whole machine. */
    public static void noteQuota(final String cores) {
        quota = " (quota of " + cores + " cores)";
    }

    /** Describes the JDK in a folder; empty for the JDK of this process. */
    public static Optional<Jvm> otherJvm(final Path home) throws IOException {
        if (home.equals(Path.of(System.getProperty("java.home")))) {
            return Optional.empty();
        }
        final Properties release = new Properties();
        if (Files.isRegularFile(home.resolve("release"))) {
            release.load(
                    new StringReader(Files.readString(home.resolve("release")).replace("\"", "")));
        }
        return Optional.of(new Jvm(
                home.toString(),
                release.getProperty("IMPLEMENTOR", Environment.UNKNOWN),
                release.getProperty("JAVA_VERSION", Environment.UNKNOWN)));
    }

    /**
     * Reads all facts.
     *
     * @param sources root of the work tree from which the classes were built
     * @param dataDirectory an existing directory on the disk that the nodes use
     */
    public static Environment read(final Path sources, final Path dataDirectory, final List<String> nodeJvmArguments) {
        final Git git = new Git(sources);
        final Optional<String> commit = git.ask("rev-parse", "HEAD").map(String::strip);
        return new Environment(
                Environment.SCHEMA_VERSION,
                cpuModel(CPU_INFO) + quota,
                cpuGeneration(CPU_INFO),
                Runtime.getRuntime().availableProcessors(),
                memoryBytes(),
                operatingSystem(),
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                content(GOVERNOR).orElse("none"),
                content(CLOCK_SOURCE).orElse(Environment.UNKNOWN),
                content(HUGE_PAGES).map(EnvironmentReader::selected).orElse(Environment.UNKNOWN),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                dataDisk(dataDirectory),
                new Jvm(
                        System.getProperty("java.vm.name"),
                        System.getProperty("java.vm.vendor"),
                        Runtime.version().toString()),
                ManagementFactory.getRuntimeMXBean().getInputArguments(),
                nodeJvmArguments,
                commit.orElse(Environment.UNKNOWN),
                git.ask("status", "--porcelain", "--", ".", ":(exclude)results")
                        .map(s -> !s.isBlank())
                        .orElse(false));
    }

    /** Returns the name of the processor. On Arm, the kernel provides no name, only numeric codes for manufacturer and model. */
    static String cpuModel(final Path cpuInfo) {
        return field(cpuInfo, "model name")
                .or(() -> field(cpuInfo, "CPU implementer")
                        .flatMap(maker -> field(cpuInfo, "CPU part")
                                .map(part -> System.getProperty("os.arch") + " " + maker + "-" + part)))
                .orElse(System.getProperty("os.arch"));
    }

    /** Returns family and model number of the first core. */
    static String cpuGeneration(final Path cpuInfo) {
        return field(cpuInfo, "cpu family")
                .flatMap(family -> field(cpuInfo, "model").map(model -> family + "-" + model))
                .orElse(Environment.UNKNOWN);
    }

    /** Returns the file system of a directory. */
    static DataDisk dataDisk(final Path directory) {
        return dataDisk(directory, lines(MOUNTS));
    }

    /**
     * Finds the file system of a directory.
     *
     * @param mounts lines in the format of fstab(5); a space in a path is written as an octal escape
     */
    static DataDisk dataDisk(final Path directory, final List<String> mounts) {
        String device = Environment.UNKNOWN;
        String options = Environment.UNKNOWN;
        String type = Environment.UNKNOWN;
        int longest = -1;
        final Path real = realPath(directory);
        for (final String line : mounts) {
            final String[] fields = line.split(" ", -1);
            final String place = fields.length >= 4 ? unescaped(fields[1]) : "";
            if (!place.isEmpty() && real.startsWith(place) && place.length() >= longest) {
                longest = place.length();
                device = unescaped(fields[0]);
                type = fields[2];
                options = fields[3];
            }
        }
        if (longest < 0) {
            type = storeType(real);
        }
        return new DataDisk(directory.toAbsolutePath().normalize().toString(), type, device, options);
    }

    private static Path realPath(final Path directory) {
        try {
            return directory.toRealPath();
        } catch (final IOException e) {
            return directory.toAbsolutePath().normalize();
        }
    }

    private static String unescaped(final String text) {
        return OCTAL.matcher(text)
                .replaceAll(
                        code -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), 8))));
    }

    private static String storeType(final Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (final IOException e) {
            return Environment.UNKNOWN;
        }
    }

    /** Returns the word in brackets from a list such as {@code always [madvise] never}. */
    private static String selected(final String choices) {
        final int from = choices.indexOf('[');
        final int to = choices.indexOf(']');
        return from >= 0 && to > from ? choices.substring(from + 1, to) : choices;
    }

    private static long memoryBytes() {
        final Optional<String> total = field(MEMORY_INFO, "MemTotal");
        return total.map(s -> Long.parseLong(s.replace("kB", "").strip()) * 1024)
                .orElseGet(() -> ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                        .getTotalMemorySize());
    }

    private static String operatingSystem() {
        for (final String line : lines(OS_RELEASE)) {
            if (line.startsWith("PRETTY_NAME=")) {
                return line.substring("PRETTY_NAME=".length()).replace("\"", "");
            }
        }
        return System.getProperty("os.name");
    }

    private static Optional<String> field(final Path file, final String name) {
        for (final String line : lines(file)) {
            final int colon = line.indexOf(':');
            if (colon > 0 && line.substring(0, colon).strip().equals(name)) {
                return Optional.of(line.substring(colon + 1).strip());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> content(final Path file) {
        return lines(file).stream().findFirst().map(String::strip);
    }

    private static List<String> lines(final Path file) {
        try {
            return ForeignText.lines(file);
        } catch (final IOException e) {
            return List.of();
        }
    }
}
