package io.balsa.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.rig.Ports;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Thorough
class ClusterTlsTest {
    @TempDir
    private Path folder;

    @AfterEach
    void usePlainConnections() {
        ClusterTls.useFor(folder);
    }

    /** The settings can come from a file for another cluster, which the environment names. */
    @Test
    void shouldUsePlainConnectionsForAPlainClusterWhenAnotherOneUsesTls() {
        final Path encrypted = folder.resolve("encrypted");
        ClusterTls.create(encrypted);
        ClusterTls.useFor(encrypted);
        assertThat(TlsConfig.ofSystemProperties().mode()).isEqualTo(TlsMode.REQUIRED);

        ClusterProcesses.describe(
                folder.resolve("plain"), 7, 1, Ports.free(), new NodeProfile(List.of(), new Properties()));

        assertThat(TlsConfig.ofSystemProperties().mode()).isEqualTo(TlsMode.OFF);
    }

    /** The variable then names the certificate instead of the settings. Commands would use plain connections. */
    @Test
    void shouldRejectAFileWithoutSettingsForTls() {
        final TlsConfig issued = new TestAuthority(folder).client(TlsMode.REQUIRED);
        final Path certificate = Path.of(issued.toProperties().getProperty("tls.certificate"));

        assertThatThrownBy(() -> ClusterTls.read(certificate))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("no settings for TLS in this file: BALSA_TLS=" + certificate);
    }
}
