package io.balsa.kv;

/** Checks that picocli is available. Only the main classes need picocli, so it is an optional dependency of Balsa's library. */
final class CommandLineLibrary {
    private CommandLineLibrary() {}

    /**
     * Checks that picocli is on the class path.
     *
     * @throws IllegalStateException if picocli is missing; the message says how to add it
     */
    static void require() {
        try {
            Class.forName("picocli.CommandLine", false, CommandLineLibrary.class.getClassLoader());
        } catch (final ClassNotFoundException e) {
            throw new IllegalStateException(
                    "this program needs a library that is not on the class path: library=info.picocli:picocli;"
                            + " add this dependency, or run the program from balsa.jar",
                    e);
        }
    }
}
