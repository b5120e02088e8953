package io.balsa.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Arrays;
import java.util.Collections;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * A library that a module of Balsa needs, and whose version the application chooses. The module checks it first. Otherwise, an old version
 * would fail later with a {@link NoSuchMethodError}, perhaps while a command is applied.
 *
 * @param user the part of Balsa that needs the library
 * @param artifact {@code group:name}
 * @param oldest the oldest supported version, which {@code .ci/full libraries} tests
 */
public record Library(String user, String artifact, String oldest) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    /** Throws an {@link IllegalStateException} if a version is too old. */
    public void check(final String version) {
        if (Arrays.compare(numbers(version), numbers(oldest)) < 0) {
            throw refusal(version);
        }
    }

    /** Checks the version in a properties file of the library. A repackaged library may lack the file, and is then accepted. */
    public void check(final ClassLoader loader, final String resource, final String key) {
        try {
            for (final URL url : Collections.list(loader.getResources(resource))) {
                final Properties properties = new Properties();
                try (InputStream input = url.openStream()) {
                    properties.load(input);
                }
                if (properties.containsKey(key)) {
                    check(properties.getProperty(key));
                    return;
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("the version of a library cannot be read: resource=" + resource, e);
        }
    }

    /** Returns the exception for a library that is missing or too old. */
    public IllegalStateException refusal(final String found) {
        return new IllegalStateException(user + " needs " + artifact + " " + oldest + " or later: found=" + found
                + "; add such a version to the dependencies of your build");
    }

    /** Returns whether a class exists, without initializing it. */
    public static boolean hasClass(final ClassLoader loader, final String name) {
        try {
            Class.forName(name, false, loader);
            return true;
        } catch (final ClassNotFoundException e) {
            return false;
        }
    }

    private static int[] numbers(final String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }
}
