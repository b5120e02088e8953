package io.balsa.bench.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Installs Conscrypt, a security provider that calls BoringSSL, as the JVM's first provider. Balsa then uses Conscrypt without depending on
 * it, because Balsa takes the first provider in the JVM's list.
 */
public final class Conscrypt {
    private static final String PROVIDER = "org.conscrypt.OpenSSLProvider";

    private Conscrypt() {}

    /** Returns why Conscrypt does not work here; empty if it works. Its native library exists only for some systems. */
    public static Optional<String> problem() {
        try {
            provider();
            return Optional.empty();
        } catch (final IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the flag that makes another JVM use Conscrypt. The flag names a file of security properties. This method writes that file
     * into the given folder.
     */
    static String jvmFlag(final Path folder) throws IOException {
        final List<String> lines = new ArrayList<>(List.of("security.provider.1=" + PROVIDER));
        for (final Provider other : Security.getProviders()) {
            lines.add("security.provider." + (lines.size() + 1) + "=" + other.getName());
        }
        return "-Djava.security.properties="
                + Files.write(folder.resolve("conscrypt.security"), lines).toAbsolutePath();
    }

    private static Provider provider() {
        try {
            return Class.forName(PROVIDER)
                    .asSubclass(Provider.class)
                    .getConstructor()
                    .newInstance();
        } catch (final ReflectiveOperationException | LinkageError e) {
            throw new IllegalStateException(
                    "Conscrypt cannot be loaded: cause=" + (e.getCause() == null ? e : e.getCause()), e);
        }
    }
}
