package io.balsa.kv;

/** Checks for picocli. Only the main classes need it, so applications do not get it with Balsa's library. */
final class CommandLineLibrary {
    private CommandLineLibrary() {}

    /**
     * Checks that picocli is on the class path.
     *
     * @throws IllegalStateException if it is not; the message says how to add it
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
