package io.balsa.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Thorough;
import io.balsa.tools.TestAuthority;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the settings and their messages. */
class TlsConfigTest {
    @TempDir
    private Path folder;

    @Test
    void shouldUseTheGivenSocketsWhenTlsIsOff() {
        final SelectorProvider sockets = SelectorProvider.provider();

        assertThat(TlsConfig.ofProperties(new Properties()).over(sockets)).isSameAs(sockets);
    }

    @Test
    void shouldReturnThePropertiesItWasMadeOf() {
        final Properties properties = properties("REQUIRED");

        assertThat(TlsConfig.ofProperties(properties).toProperties()).isEqualTo(properties);
    }

    @Test
    void shouldNameTheWrongSetting() {
        final Properties unknown = properties("on");
        final Properties withoutMode = properties("OFF");
        withoutMode.remove("tls.mode");
        final Properties withoutKey = properties("required");
        withoutKey.remove("tls.key");

        assertThatThrownBy(() -> TlsConfig.ofProperties(unknown)).hasMessageContaining("tls.mode=on");
        assertThatThrownBy(() -> TlsConfig.ofProperties(withoutMode)).hasMessageContaining("missing: tls.mode");
        assertThatThrownBy(() -> TlsConfig.ofProperties(withoutKey)).hasMessageContaining("missing: tls.key");
    }

    @Test
    void shouldNameTheFileThatIsNotUsable() throws Exception {
        final TlsConfig config = TlsConfig.ofProperties(properties("REQUIRED"));

        assertThatThrownBy(() -> config.over(SelectorProvider.provider()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("tls.certificate=" + folder.resolve("node.pem"));

        for (final String name : new String[] {"node.pem", "node.key", "authorities.pem"}) {
            Files.writeString(folder.resolve(name), "nothing\n");
        }
        assertThatThrownBy(() -> config.over(SelectorProvider.provider()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("tls.certificate=" + folder.resolve("node.pem"));
    }

    /** Each key is a change to the files, as editors and other programs save them. */
    @Thorough
    @Test
    void shouldReadPemFilesAsEditorsSaveThem() throws Exception {
        final TlsConfig issued = new TestAuthority(folder).node(TlsMode.REQUIRED, 7, 1);
        final Path certificate = Path.of(issued.toProperties().getProperty("tls.certificate"));
        final Path key = Path.of(issued.toProperties().getProperty("tls.key"));
        final Path authorities = Path.of(issued.toProperties().getProperty("tls.authorities"));
        final String both = Files.readString(key) + Files.readString(certificate);
        final Map<String, byte[]> variants = Map.of(
                "both parts in one file", both.getBytes(UTF_8),
                "byte order mark", ("\uFEFF" + both).getBytes(UTF_8),
                "Windows", both.replace("\n", "\r\n").getBytes(UTF_8),
                "indentation", both.replace("\n", "\n    ").getBytes(UTF_8));

        variants.forEach((change, bytes) -> {
            final Path file = folder.resolve(change);
            assertThatNoException()
                    .as(change)
                    .isThrownBy(() -> TlsConfig.ofFiles(TlsMode.REQUIRED, Files.write(file, bytes), file, authorities)
                            .over(SelectorProvider.provider()));
        });
        final Path wide = Files.writeString(folder.resolve("wide"), both, UTF_16);
        for (final TlsConfig config : List.of(
                TlsConfig.ofFiles(TlsMode.REQUIRED, wide, key, authorities),
                TlsConfig.ofFiles(TlsMode.REQUIRED, certificate, wide, authorities),
                TlsConfig.ofFiles(TlsMode.REQUIRED, certificate, key, wide))) {
            assertThatThrownBy(() -> config.over(SelectorProvider.provider()))
                    .hasMessageContainingAll(wide.toString(), "is in UTF-16");
        }
    }

    private Properties properties(final String mode) {
        final Properties properties = new Properties();
        properties.setProperty("tls.mode", mode);
        properties.setProperty("tls.certificate", folder.resolve("node.pem").toString());
        properties.setProperty("tls.key", folder.resolve("node.key").toString());
        properties.setProperty(
                "tls.authorities", folder.resolve("authorities.pem").toString());
        return properties;
    }
}
