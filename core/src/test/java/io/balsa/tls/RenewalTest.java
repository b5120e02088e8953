package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.CapturedLog;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the files of node 1 in cluster 7 while it runs. */
@Thorough
class RenewalTest {
    private static final String NAME = "san=uri:" + NodeCertificate.name(7, 1);

    @TempDir
    private static Path issued;

    private static TestAuthority authority;
    private static TlsConfig first;
    private static TlsConfig ofOtherNode;

    @TempDir
    private Path folder;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.tls");

    @BeforeAll
    static void issueCertificates() {
        authority = new TestAuthority(issued.resolve("own"));
        first = authority.node(TlsMode.REQUIRED, 7, 1);
        ofOtherNode = authority.node(TlsMode.REQUIRED, 7, 2);
    }

    @Test
    void shouldKeepItsCertificateWhenTheNewOneNamesAnotherNode() throws IOException {
        final TlsSockets node = start(first);

        assertThat(replace(node, ofOtherNode, "tls.certificate", "tls.key"))
                .contains("previous ones stay in use", "needed=urn:balsa:7:1");
    }

    @Test
    void shouldKeepItsCertificateWhenTheNewOneIsNotValidYet() throws IOException {
        final TlsConfig early = authority.issue(TlsMode.REQUIRED, "early", "-startdate", "+1d", "-ext", NAME);
        final TlsSockets node = start(first);

        assertThat(replace(node, early, "tls.certificate", "tls.key"))
                .contains("previous ones stay in use", "its own certificate", "reason=it is not valid yet");
    }

    @Test
    void shouldUseACertificateOfANewAuthorityOnlyWhenItTrustsThatAuthority() throws IOException {
        final TlsConfig next = new TestAuthority(issued.resolve("next")).node(TlsMode.REQUIRED, 7, 1);
        final TlsSockets node = start(first);

        assertThat(replace(node, next, "tls.certificate", "tls.key"))
                .contains("previous ones stay in use", "authority");
        assertThat(replace(node, next, "tls.authorities")).contains("certificates renewed");
    }

    @Test
    void shouldUseAnyNewCertificateWhenThePreviousOneDoesNotWork() throws IOException {
        final TlsSockets node = start(ofOtherNode);

        assertThat(replace(node, authority.client(TlsMode.REQUIRED), "tls.certificate", "tls.key"))
                .contains("certificates renewed");
    }

    @Test
    void shouldDistrustAnAuthorityEvenWhenItHasIssuedTheOwnCertificate() throws IOException {
        final TlsConfig next = new TestAuthority(issued.resolve("next")).node(TlsMode.REQUIRED, 7, 1);
        final TlsSockets node = start(first);

        assertThat(replace(node, next, "tls.authorities")).contains("certificates renewed");
    }

    @Test
    void shouldUseNewAuthoritiesWhileANewCertificateIsRejected() throws IOException {
        final TlsConfig next = new TestAuthority(issued.resolve("next")).node(TlsMode.REQUIRED, 7, 1);
        final TlsSockets node = start(first);
        assertThat(replace(node, ofOtherNode, "tls.certificate", "tls.key")).contains("previous ones stay in use");

        assertThat(replace(node, next, "tls.authorities")).contains("certificates renewed", "tls.authorities=");
    }

    @Test
    void shouldEndOnlyTheConnectionsOfARemovedAuthority() throws IOException {
        final TestAuthority old = new TestAuthority(issued.resolve("old"));
        final Properties files = old.client(TlsMode.REQUIRED).toProperties();
        final TlsConfig ofOld = TlsConfig.ofFiles(
                TlsMode.REQUIRED,
                Path.of(files.getProperty("tls.certificate")),
                Path.of(files.getProperty("tls.key")),
                Files.writeString(
                        folder.resolve("both"),
                        Files.readString(old.authorities()) + Files.readString(authority.authorities())));
        final TlsSockets node = start(first);
        replace(node, ofOld, "tls.authorities");
        final Random random = new Random(1);
        try (Echo echo = new Echo(node);
                Caller kept = new Caller(ofOtherNode, echo);
                Caller removed = new Caller(ofOld, echo)) {
            removed.exchange(random, 10);

            replace(node, first, "tls.authorities");

            kept.exchange(random, 10);
            assertThatThrownBy(() -> Spin.stepUntil(() -> removed.exchange(random, 10), () -> false))
                    .isInstanceOf(IOException.class);
            kept.exchange(random, 10);
        }
    }

    private TlsSockets start(final TlsConfig files) throws IOException {
        copy(files, "tls.certificate", "tls.key", "tls.authorities");
        final TlsConfig config = TlsConfig.ofFiles(
                TlsMode.REQUIRED,
                folder.resolve("tls.certificate"),
                folder.resolve("tls.key"),
                folder.resolve("tls.authorities"));
        config.checkNode(7, 1);
        return (TlsSockets) config.over(SelectorProvider.provider());
    }

    /** Replaces files, and begins connections until the node has logged its decision. Returns that line. */
    private String replace(final TlsSockets node, final TlsConfig files, final String... keys) throws IOException {
        final int before = decisions().size();
        copy(files, keys);
        Spin.until(() -> {
            node.newEngine(false);
            return decisions().size() > before;
        });
        return decisions().get(before);
    }

    private List<String> decisions() {
        return log.linesWith("certificates ");
    }

    private void copy(final TlsConfig files, final String... keys) throws IOException {
        for (final String key : keys) {
            Files.write(
                    folder.resolve(key),
                    Files.readAllBytes(Path.of(files.toProperties().getProperty(key))));
        }
    }
}
