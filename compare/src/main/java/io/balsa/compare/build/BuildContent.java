package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.platform.ForeignText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The classes and resources of a build, as checksums by name. A name can have several versions, in different jars. */
final class BuildContent {
    /** These files do not run. {@link NestedJars} has put the content of its folders on the class path. */
    private static final Pattern UNUSED =
            Pattern.compile("(BOOT|WEB)-INF/.*|META-INF/versions/.*|(.*/)?(module|package)-info\\.class");

    private static final Pattern TESTS = Pattern.compile("(.*/)?test(-classes)?/");
    private static final Pattern JAVA_VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");
    private static final int FIRST_WITH_VERSIONS = 9;

    /** What the build has compiled; empty if that is unknown. */
    final Versions compiled = new Versions();

    /** What it has compiled from the sources of tests. */
    final Versions tests = new Versions();

    /** What is on the class path of any module. */
    final Versions packaged = new Versions();

    /** What the other build has lent to this one. */
    final Versions lent = new Versions();

    /** The resources on the class path of each module, by the module's name. */
    final Map<List<String>, Versions> resources = new HashMap<>();

    /** The real paths of the elements of each module's class path. */
    final Map<List<String>, Set<Path>> classPaths = new HashMap<>();

    /** The options of each module with benchmarks, such as its JVM flags. */
    final Set<List<String>> settings = new HashSet<>();

    private final List<Versions> compiledTogether = new ArrayList<>();
    private final Map<String, Versions> known = new HashMap<>();
    private final int javaVersion;

    /** The checksums of some files. */
    record Versions(Map<String, Set<Long>> sums) {
        Versions() {
            this(new HashMap<>());
        }

        Set<Long> of(final String name) {
            return sums.getOrDefault(name, Set.of());
        }

        boolean has(final String name) {
            return sums.containsKey(name);
        }

        /** Returns the names whose versions differ, or that only one side has. */
        Set<String> differences(final Versions other) {
            return Stream.concat(sums.keySet().stream(), other.sums.keySet().stream())
                    .filter(name -> !of(name).equals(other.of(name)))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        private void add(final String name, final Set<Long> more) {
            sums.computeIfAbsent(name, unused -> new HashSet<>()).addAll(more);
        }
    }

    /** Reads the modules of a build, as the given JDK sees them. */
    BuildContent(final List<BenchmarkModule> modules, final Path javaHome) throws IOException {
        final Path release = javaHome.resolve("release");
        final Matcher version = JAVA_VERSION.matcher(Files.exists(release) ? ForeignText.read(release) : "");
        javaVersion = version.find()
                ? Integer.parseInt(version.group(1))
                : Runtime.version().feature();
        for (final BenchmarkModule module : modules) {
            if (module.hasBenchmarks()) {
                settings.add(module.options());
            }
            for (final Path element : BuildStore.complete(module.classPath())) {
                add(module, element.toRealPath());
            }
        }
    }

    private void add(final BenchmarkModule module, final Path element) throws IOException {
        final Versions files = in(element.toString());
        if (module.has(BenchmarkModule.COMPILED)) {
            compiledTogether.add(files);
            files.sums.forEach(compiled::add);
            if (module.values(BenchmarkModule.COMPILED).stream().anyMatch(TESTS.asMatchPredicate())) {
                files.sums.forEach(tests::add);
            }
        } else if (module.has(BenchmarkModule.LENT)) {
            files.sums.forEach(lent::add);
        } else {
            files.sums.forEach(packaged::add);
            classPaths
                    .computeIfAbsent(module.values("name"), name -> new HashSet<>())
                    .add(element);
            final Versions seen = resources.computeIfAbsent(module.values("name"), name -> new Versions());
            files.sums.keySet().stream().filter(name -> !isClass(name)).forEach(name -> seen.add(name, files.of(name)));
        }
    }

    /** Returns the files of a jar or a folder; none if the text is no such path. */
    Versions in(final String source) throws IOException {
        Versions files = known.get(source);
        if (files == null) {
            files = new File(source).exists() ? read(Path.of(source)) : new Versions();
            known.put(source, files);
        }
        return files;
    }

    private Versions read(final Path element) throws IOException {
        final Map<String, Long> all = BuildDigest.checksums(element);
        final boolean hasVersions = Files.isRegularFile(element)
                && Boolean.parseBoolean(BuildStore.attributes(element).getValue(Attributes.Name.MULTI_RELEASE));
        final Versions files = new Versions();
        all.forEach((name, sum) -> {
            if (!BuildDigest.STAMP.matcher(name).matches()
                    && !UNUSED.matcher(name).matches()) {
                long chosen = sum;
                for (int jdk = FIRST_WITH_VERSIONS; hasVersions && jdk <= javaVersion; jdk++) {
                    chosen = all.getOrDefault("META-INF/versions/" + jdk + "/" + name, chosen);
                }
                files.add(name, Set.of(chosen));
            }
        });
        return files;
    }

    /** Returns whether these bytes are the only version of a file in this build. */
    boolean hasOnly(final String name, final byte[] bytes) {
        return versions(name).equals(Set.of(checksum(bytes)));
    }

    /** Returns whether each version of a file in this build is among these. */
    boolean isCovered(final String name, final List<byte[]> copies) {
        return copies.stream().map(BuildContent::checksum).toList().containsAll(versions(name));
    }

    private Set<Long> versions(final String name) {
        return Stream.concat(packaged.of(name).stream(), compiled.of(name).stream())
                .collect(Collectors.toSet());
    }

    private static long checksum(final byte[] bytes) {
        final CRC32 sum = new CRC32();
        sum.update(bytes);
        return sum.getValue();
    }

    static boolean isClass(final String name) {
        return name.endsWith(".class");
    }

    /** Returns the classes of a jar if they were all compiled together. A jar that also contains other libraries has none of its own. */
    List<String> ownClasses(final Versions jar) {
        final List<String> classes =
                jar.sums.keySet().stream().filter(BuildContent::isClass).toList();
        return compiledTogether.stream().anyMatch(root -> classes.stream().allMatch(root::has)) ? classes : List.of();
    }
}
