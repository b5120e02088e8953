package io.balsa.bench.load;

import java.lang.reflect.InvocationTargetException;
import java.util.Objects;

/** Creates an object of a class that the user has named. */
public final class NamedClass {
    private NamedClass() {}

    /**
     * Calls the constructor without parameters.
     *
     * @param key the setting that names the class
     * @param ifMissing advice for the case that the class does not exist
     * @throws IllegalArgumentException if that fails; the message says why
     */
    public static <T> T create(final String key, final String name, final Class<T> type, final String ifMissing) {
        final String named = key + "=" + name;
        try {
            final Class<?> found = Class.forName(name);
            if (!type.isAssignableFrom(found)) {
                throw new IllegalArgumentException(
                        "the class has the wrong type: " + named + "; it must implement " + type.getName());
            }
            return type.cast(found.getConstructor().newInstance());
        } catch (final ClassNotFoundException e) {
            throw new IllegalArgumentException("no such class on the class path: " + named + "; " + ifMissing, e);
        } catch (final InvocationTargetException | LinkageError e) {
            throw new IllegalArgumentException(
                    "the class failed to initialize: " + named + ", cause="
                            + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "cannot create an object of the class: " + named
                            + "; it must be public, not abstract, and have a public constructor without parameters",
                    e);
        }
    }
}
