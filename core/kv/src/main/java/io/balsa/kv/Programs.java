package io.balsa.kv;

import java.lang.reflect.InvocationTargetException;

/**
 * Starts the programs in {@code io.balsa.kv.tools} for the main classes of this package.
 *
 * <p>The programs are loaded by name. They depend on the store and on picocli, which is optional, and the store depends on neither.
 */
final class Programs {
    private Programs() {}

    /**
     * Calls the static method {@code run} of a program, and returns the exit code.
     *
     * @throws IllegalStateException if picocli is missing; the message says how to add it
     */
    static int run(final String className, final String[] arguments) {
        requirePicocli();
        try {
            return (int)
                    Class.forName(className).getMethod("run", String[].class).invoke(null, (Object) arguments);
        } catch (final InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "the jar lacks this program: class=" + className + "; run the program from balsa.jar", e);
        }
    }

    private static void requirePicocli() {
        try {
            Class.forName("picocli.CommandLine", false, Programs.class.getClassLoader());
        } catch (final ClassNotFoundException e) {
            throw new IllegalStateException(
                    "this program needs a library that is not on the class path: library=info.picocli:picocli;"
                            + " add this dependency, or run the program from balsa.jar",
                    e);
        }
    }
}
