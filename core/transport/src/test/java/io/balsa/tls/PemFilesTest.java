package io.balsa.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the files that OpenSSL writes. */
@Slow
final class PemFilesTest {
    private static final String CURVE = "ec -pkeyopt ec_paramgen_curve:";

    @TempDir
    private Path folder;

    @BeforeEach
    void createAuthorities() throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/openssl"))
                        && openssl("version").startsWith("OpenSSL 3"),
                "OpenSSL 3 is not installed");
        issue("root", CURVE + "P-256");
        issue("middle", CURVE + "P-256 -CA root.pem -CAkey root.key");
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"rsa:2048", CURVE + "P-256", CURVE + "P-384", CURVE + "P-521"})
    void shouldReadEachFormOfAKey(final String kind) throws Exception {
        issue("own", kind + " -CA middle.pem -CAkey middle.key");
        openssl("pkey -in own.key -traditional -out bare.key");
        openssl("pkey -in own.key -traditional -aes128 -passout pass:word -out locked.key");
        openssl("pkey -in root.key -traditional -out other.key");

        assertThat(presented("own", "own", "middle")).isEqualTo("own");
        assertThat(presented("bare", "middle", "own")).isEqualTo("own");
        assertThatThrownBy(() -> presented("locked", "own")).hasMessageContaining("no unencrypted private key");
        assertThatThrownBy(() -> presented("other", "own", "middle")).hasMessageContaining("does not match");
    }

    @Test
    void shouldOrderAChain() throws Exception {
        issue("own", CURVE + "P-256 -CA middle.pem -CAkey middle.key");
        openssl("pkey -in own.key -traditional -out bare.key");
        issue("namesake", CURVE + "P-256 -subj /CN=middle");

        assertThat(presented("bare", "root", "namesake", "middle", "own", "middle", "own"))
                .isEqualTo("own");
    }

    /** Programs in Go ignore the label, so such files work with etcd. */
    @Test
    void shouldReadAKeyWhoseLabelNamesAnotherForm() throws Exception {
        for (final String key : List.of(openssl("pkey -in middle.key"), openssl("pkey -in middle.key -traditional"))) {
            for (final String label : List.of("PRIVATE", "EC PRIVATE", "ECDSA PRIVATE")) {
                Files.writeString(folder.resolve("any.key"), key.replaceAll("(EC )?PRIVATE", label));

                assertThat(presented("any", "middle")).isEqualTo("middle");
            }
        }
    }

    @Test
    void shouldPreferARenewedCertificateWithTheSameKey() throws Exception {
        issue("own", CURVE + "P-256 -CA middle.pem -CAkey middle.key");
        issueExpired("own", "middle");
        issueExpired("middle", "root");

        assertThat(presented("own", "old-own", "old-middle", "own", "middle")).isEqualTo("own");
    }

    /** Returns the name that the other side sees if it trusts only the root. */
    private String presented(final String key, final String... certificates) throws IOException {
        final StringBuilder text = new StringBuilder();
        for (final String name : certificates) {
            text.append(Files.readString(folder.resolve(name + ".pem")));
        }
        final PemFiles files = new PemFiles(
                Files.writeString(folder.resolve("chain"), text),
                folder.resolve(key + ".key"),
                folder.resolve("root.pem"));
        return CertificateUser.named(TlsTrial.run(files.context(files.read(), Instant.now())));
    }

    private void issue(final String name, final String options) throws Exception {
        openssl("req -x509 -nodes -subj /CN=%1$s -keyout %1$s.key -out %1$s.pem -newkey %2$s".formatted(name, options));
    }

    private void issueExpired(final String name, final String issuer) throws Exception {
        openssl("req -new -subj /CN=%1$s -key %1$s.key -out request".formatted(name));
        openssl("x509 -req -in request -days 0 -CA %2$s.pem -CAkey %2$s.key -out old-%1$s.pem".formatted(name, issuer));
    }

    private String openssl(final String arguments) throws Exception {
        final Process process = new ProcessBuilder(("/usr/bin/openssl " + arguments).split(" ", -1))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
