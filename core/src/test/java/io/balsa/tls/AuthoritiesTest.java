package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.CapturedLog;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the dates of the authorities are checked against the test's clock. So the certificate that they have issued stays valid. */
@Thorough
class AuthoritiesTest {
    @TempDir
    private Path folder;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.tls");

    private Duration shift = Duration.ZERO;

    @ParameterizedTest
    @CsvSource({"4000, false", "4000, true", "-1, false"})
    void shouldTrustAnAuthorityOnlyWithinItsDates(final int days, final boolean hasSecond) throws IOException {
        final TestAuthority authority = new TestAuthority(folder);
        authority.client(TlsMode.REQUIRED);
        if (hasSecond) {
            authority.issue(TlsMode.REQUIRED, "second", "-ext", "bc:c", "-validity", "5000");
            Files.writeString(
                    authority.authorities(),
                    Files.readString(authority.authorities()) + Files.readString(folder.resolve("second.pem")));
        }
        final PemContexts contexts = new PemContexts(
                new PemFiles(folder.resolve("client.pem"), folder.resolve("client.key"), authority.authorities()),
                () -> Instant.now().plus(shift));
        assertThat(CertificateUser.named(TlsTrial.run(contexts.get()))).isEqualTo("client");

        // Unreadable files must not keep the authority alive.
        Files.delete(folder.resolve("client.key"));
        shift = Duration.ofDays(days);
        contexts.refresh();
        contexts.refresh();

        assertThatThrownBy(() -> TlsTrial.run(contexts.get()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("authority");
        assertThat(log.linesWith("has expired"))
                .singleElement()
                .asString()
                .contains("CN=Balsa test authority")
                .doesNotContain("CN=second");

        shift = Duration.ZERO;
        contexts.refresh();
        assertThat(CertificateUser.named(TlsTrial.run(contexts.get()))).isEqualTo("client");
    }

    @Test
    void shouldReportTheFirstExpiryOfTheCertificatesInUse() throws IOException {
        final TestAuthority authority = new TestAuthority(folder);
        final TlsConfig tls = authority.issue(TlsMode.REQUIRED, "own", "-validity", "5");
        authority.issue(TlsMode.REQUIRED, "renewed", "-validity", "5000");
        final PemContexts contexts = new PemContexts(
                new PemFiles(folder.resolve("own.pem"), folder.resolve("own.key"), authority.authorities()));
        final long first = tls.expirySeconds();
        assertThat(first)
                .isEqualTo(
                        TlsTrial.run(contexts.get()).getNotAfter().toInstant().getEpochSecond());
        assertThat(TlsConfig.ofContext(TlsMode.REQUIRED, contexts.get()).expirySeconds())
                .isEqualTo(first);
        assertThat(TlsConfig.OFF.expirySeconds()).isZero();

        Files.write(folder.resolve("own.pem"), Files.readAllBytes(folder.resolve("renewed.pem")));
        contexts.refresh();
        assertThat(TlsConfig.expirySeconds(contexts))
                .as("the key does not fit yet")
                .isEqualTo(first);

        Files.write(folder.resolve("own.key"), Files.readAllBytes(folder.resolve("renewed.key")));
        Spin.poll(() -> tls.expirySeconds() != first);
        assertThat(Duration.ofSeconds(tls.expirySeconds() - first).toDays())
                .as("the authority ends first")
                .isBetween(3643L, 3646L);
    }

    @Test
    void shouldReportTheExpiryOfAnAuthorityThatIsOnlyForClients() throws IOException {
        final TestAuthority authority = new TestAuthority(folder);
        authority.issue(TlsMode.REQUIRED, "own", "-validity", "400");
        final long clientsEnd = authority
                .issue(TlsMode.REQUIRED, "clients", "-ext", "bc:c", "-validity", "5")
                .expirySeconds();
        Files.writeString(
                authority.authorities(), Files.readString(folder.resolve("clients.pem")), StandardOpenOption.APPEND);

        final PemContexts contexts = new PemContexts(
                new PemFiles(folder.resolve("own.pem"), folder.resolve("own.key"), authority.authorities()));

        assertThat(TlsConfig.expirySeconds(contexts)).isEqualTo(clientsEnd);
    }

    @Test
    void shouldFailTheCheckWhenAllAuthoritiesHaveExpired() {
        final TestAuthority authority = new TestAuthority(folder);
        authority.client(TlsMode.REQUIRED);
        authority.issue(TlsMode.REQUIRED, "old", "-ext", "bc:c", "-startdate", "-9d", "-validity", "1");

        assertThatThrownBy(() -> TlsConfig.checkDates(
                        folder.resolve("client.pem"), folder.resolve("client.key"), folder.resolve("old.pem")))
                .hasMessageContainingAll("an authority has expired", "CN=old");
    }
}
