package io.balsa.compare.platform;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** What differs between operating systems: how programs are named and started, and which files can be deleted. */
public enum OperatingSystem {
    /** Linux, macOS and other systems with {@code /bin/sh} and signals. */
    POSIX,
    WINDOWS;

    /** The system of this process. */
    public static final OperatingSystem CURRENT = File.separatorChar == '\\' ? WINDOWS : POSIX;

    /** A command line of Windows has at most 32,767 characters. */
    private static final int MOST_CLASS_PATH_LENGTH = 16_000;

    private static final int MOST_DELETIONS = 50;
    private static final long PAUSE_NS = 100_000_000;

    /** Returns the file name of Maven's launcher. */
    public String maven() {
        return this == POSIX ? "mvn" : "mvn.cmd";
    }

    /** Returns the file name of Gradle's launcher. */
    public String gradle() {
        return this == POSIX ? "gradle" : "gradle.bat";
    }

    /** Returns the command that runs a line of the user in the system's shell. */
    public List<String> shell(final String line) {
        return this == POSIX ? List.of("sh", "-c", line) : List.of("cmd.exe", "/d", "/s", "/c", '"' + line + '"');
    }

    /** Returns whether a process can be stopped and continued. */
    boolean canPause() {
        return this == POSIX && new File("/bin/sh").canExecute();
    }

    /**
     * Returns a builder whose program receives exactly these arguments. Windows passes one line instead of a list, and the JDK escapes
     * neither quotes nor the special characters of batch files.
     *
     * @throws IOException if a batch file cannot receive an argument
     */
    public ProcessBuilder process(final List<String> command) throws IOException {
        final String program = command.get(0);
        if (this == POSIX || program.equals("cmd.exe")) {
            return new ProcessBuilder(command);
        }
        final boolean isBatch = program.matches("(?i).*\\.(cmd|bat)");
        final List<String> arguments = new ArrayList<>(command.subList(1, command.size()));
        final int classPath = arguments.indexOf("-cp") + 1;
        if (!isBatch && classPath > 0 && arguments.get(classPath).length() > MOST_CLASS_PATH_LENGTH) {
            arguments.set(classPath, "@" + argumentFile(arguments.get(classPath)));
        }
        for (final String argument : arguments) {
            if (isBatch && argument.matches("(?s).*([\"\r\n]|%.*%).*")) {
                throw new IOException("Windows cannot pass quotes, line ends or two percent signs to " + program
                        + ": argument=" + argument + "; put this value into the build file");
            }
        }
        return new ProcessBuilder(
                Stream.concat(Stream.of(program), arguments.stream().map(OperatingSystem::quoted))
                        .toList());
    }

    /** Writes one argument of Java's launcher to a file, which lasts until this process ends. */
    private static Path argumentFile(final String argument) throws IOException {
        final Path file = Files.createTempFile("versus-", ".args");
        file.toFile().deleteOnExit();
        return Files.writeString(
                file,
                '"' + argument.replace("\\", "\\\\") + '"',
                Charset.forName(System.getProperty("native.encoding")));
    }

    /** Backslashes are special only before a quote. The quotes also keep Java's launcher from expanding wildcards. */
    private static String quoted(final String argument) {
        return argument.matches("[\\w./:\\\\-]+")
                ? argument
                : '"'
                        + argument.replaceAll("(\\\\*)\"", "$1$1" + Matcher.quoteReplacement("\\\""))
                                .replaceFirst("(\\\\+)\\z", "$1$1")
                        + '"';
    }

    /**
     * Deletes a file or an empty folder, if it exists. Windows refuses this for a read-only file, such as an object of git. It also refuses
     * it for a moment if a virus scanner, or a process that has just ended, still has the file open.
     */
    public void delete(final Path path) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.deleteIfExists(path);
                return;
            } catch (final FileSystemException e) {
                if (this == POSIX || attempt == MOST_DELETIONS) {
                    throw e;
                }
                if (Files.isWritable(path) || !path.toFile().setWritable(true)) {
                    LockSupport.parkNanos(PAUSE_NS);
                }
            }
        }
    }
}
