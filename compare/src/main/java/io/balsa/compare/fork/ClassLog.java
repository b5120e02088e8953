package io.balsa.compare.fork;

import io.balsa.compare.platform.ForeignText;
import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The JVM's own log of the classes that a fork loads. Unlike an agent, it sees every class loader, and does not change what they do. */
public final class ClassLog {
    private static final String SOURCE = " source: ";

    /** Matches the address of a jar or a folder. For a jar within a jar, the group is the outer one. */
    private static final Pattern ADDRESS = Pattern.compile("(?:jar:)?(?:file|nested):(?://)?(.*?)(?:/?!/?.*)?");

    private ClassLog() {}

    /**
     * A class that a fork has loaded.
     *
     * @param file the name of its file within a jar
     * @param source the path of the jar or folder; other words if the class loader has named none
     */
    public record Load(String file, String source) {}

    /** Receives the classes of each fork that has succeeded. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Examines a fork.
         *
         * @param module the module in which the benchmark ran
         * @param loads empty if the JVM wrote no log
         * @throws IOException to end the comparison
         */
        void onFork(Arm arm, ForkPlan plan, BenchmarkModule module, List<Load> loads) throws IOException;
    }

    static String flag(final Path file) {
        return "-Xlog:class+load=info:file=\"" + file + "\":none:filecount=0";
    }

    static List<Load> read(final Path file) throws IOException {
        return Files.notExists(file)
                ? List.of()
                : ForeignText.lines(file).stream()
                        .map(line -> line.split(SOURCE, 2))
                        .filter(parts -> parts.length == 2 && !parts[1].equals("__VM_RedefineClasses__"))
                        .map(parts -> new Load(parts[0].replace('.', '/') + ".class", place(parts[1])))
                        .toList();
    }

    private static String place(final String source) {
        final Matcher address = ADDRESS.matcher(source);
        // Some class loaders do not encode their addresses.
        return address.matches()
                ? new File(URLDecoder.decode(
                                address.group(1).replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25"),
                                StandardCharsets.UTF_8))
                        .getPath()
                : source;
    }
}
