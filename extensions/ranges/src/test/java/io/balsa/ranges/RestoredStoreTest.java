package io.balsa.ranges;

import static io.balsa.ranges.Texts.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.monitoring.MetricsText;
import io.balsa.ranges.client.ConnectedGroups;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Restore;
import io.balsa.ranges.protocol.Route;
import io.balsa.rig.Ports;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The mistakes of an operator who restores a store. */
@Slow
class RestoredStoreTest {
    private static final RangeSettings SMALL = new RangeSettings(16 << 20, 32 << 20, 1_000_000, 60_000);
    private static final byte[] KEY = bytes("anna");

    @RegisterExtension
    private final CapturedLog network = new CapturedLog("io.balsa.network");

    @RegisterExtension
    private final CapturedLog ranges = new CapturedLog("io.balsa.ranges");

    private final List<String> notes = new ArrayList<>();

    @TempDir
    Path folder;

    private static boolean put(final Transaction tx) {
        tx.put(KEY, bytes(90));
        return true;
    }

    private Path save(final LocalStore hosts) throws IOException {
        try (RangeStore store = hosts.open()) {
            LocalStore.awaitFormatTwo(store);
            store.run(RestoredStoreTest::put);
            store.backup(folder.resolve("backup"), line -> {});
            return folder.resolve("backup");
        }
    }

    private static void startEmpty(final LocalStore hosts, final int id) throws IOException {
        hosts.stop(id);
        IoUtil.delete(hosts.folderOf(id).toFile(), false);
        hosts.start(id);
    }

    private void assertRestores(final LocalStore hosts, final Path backup) throws IOException {
        try (RangeStore store = hosts.open()) {
            store.restore(backup, notes::add);
            assertThat(store.get(KEY)).isEqualTo(bytes(90));
        }
    }

    private static String addressOf(final LocalStore hosts, final int id) {
        return hosts.configOf(id).self().clientAddress();
    }

    private static HostSurvey survey(final LocalStore hosts) {
        return HostAdmin.of(ClientConfig.of(addressOf(hosts, 1))).survey();
    }

    @Test
    void shouldDemandANewClusterIdAndThenRejectAnOldHost() throws IOException {
        try (LocalStore hosts = new LocalStore(folder, 1, SMALL)) {
            final Path backup = save(hosts);
            hosts.start(2);
            hosts.start(3);
            Spin.poll(() -> hosts.server(2).host().groups().length == 2);
            List.of(1, 2, 3).forEach(hosts::stop);

            startEmpty(hosts, 1);
            try (RangeStore store = hosts.open()) {
                assertThatThrownBy(() -> store.restore(backup, notes::add))
                        .isInstanceOf(ClientException.class)
                        .hasMessageContaining("cluster.id=1, in the backup=1");
                assertThat(store.<Integer>run(
                                tx -> tx.scan(new byte[0], null, 1).size()))
                        .isZero();
            }
            hosts.changes.setProperty("cluster.id", "8");
            startEmpty(hosts, 1);
            assertRestores(hosts, backup);
            assertThat(notes).noneMatch(note -> note.startsWith("warning"));

            hosts.changes.remove("cluster.id");
            hosts.start(2);
            Spin.poll(() -> !network.linesWith("another cluster: node 2 belongs to clusterId=1")
                    .isEmpty());
            assertThat(survey(hosts).hosts()).containsOnlyKeys(1);
            assertThat(survey(hosts).silentHosts()).isEmpty();
            for (final long clusterId : new long[] {0, 8}) {
                try (RangeStore store = RangeStore.open(ClientConfig.builder()
                        .members(addressOf(hosts, 2) + "," + addressOf(hosts, 1))
                        .clusterId(clusterId)
                        .build())) {
                    assertThat(store.get(KEY)).isEqualTo(bytes(90));
                }
            }

            hosts.changes.setProperty("cluster.id", "8");
            startEmpty(hosts, 2);
            Spin.poll(() -> survey(hosts).hosts().containsKey(2));
        }
    }

    @Test
    void shouldOnlyWarnWhenTheBackupNamesNoCluster() throws IOException {
        try (LocalStore hosts = new LocalStore(folder, 1, SMALL)) {
            final Path backup = save(hosts);
            dropSource(backup.resolve("manifest"));
            startEmpty(hosts, 1);

            assertRestores(hosts, backup);

            assertThat(notes).anyMatch(note -> note.matches("warning: .*cluster.id.*"));
        }
    }

    /** Cuts the block of a manifest to the 36 bytes that earlier releases write. */
    private static void dropSource(final Path manifest) throws IOException {
        final byte[] whole = Files.readAllBytes(manifest);
        final CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(20).putInt(8, -1));
        crc.update(whole, 12, 36);
        final ByteBuffer cut =
                ByteBuffer.allocate(60).put(whole, 0, 8).putInt(36).put(whole, 12, 36);
        Files.write(
                manifest,
                cut.putInt((int) crc.getValue()).put(whole, whole.length - 8, 8).array());
    }

    @Test
    void shouldNameTheSettingThatKeepsANewStoreFromStarting() throws IOException {
        try (LocalStore hosts = new LocalStore(folder, 1, SMALL)) {
            final Path backup = save(hosts);
            hosts.changes.setProperty("cluster.id", "8");
            hosts.changes.setProperty("cluster.exists", "1");
            startEmpty(hosts, 1);

            Spin.poll(() -> !ranges.linesWith("cluster.exists=1").isEmpty());
            try (RangeStore store = RangeStore.open(ClientConfig.builder()
                    .members(hosts.addresses())
                    .requestTimeout(Duration.ofSeconds(2))
                    .build())) {
                assertThatThrownBy(() -> store.restore(backup, notes::add)).hasMessageContaining("cluster.exists");
            }
            assertThat(ranges.linesWith("cluster.exists=1")).hasSize(1);

            hosts.changes.remove("cluster.exists");
            hosts.stop(1);
            hosts.start(1);
            assertRestores(hosts, backup);
        }
    }

    @Test
    void shouldShowARestoreInAllSignalsUntilItEnds() throws IOException {
        final int port = Ports.free();
        try (LocalStore hosts = LocalStore.unstarted(folder, 1, SMALL);
                RangeStore store = hosts.open();
                ConnectedGroups groups = new ConnectedGroups(ClientConfig.of(hosts.addresses()))) {
            hosts.changes.setProperty("monitoring.port", Integer.toString(port));
            hosts.start(1);
            LocalStore.awaitFormatTwo(store);
            final StoreClient restorer = new StoreClient(groups, groups::mayBlock);

            restorer.restore(new Restore(1, 1L << 40, false));
            restorer.run(RestoredStoreTest::put);
            hosts.stop(1);
            hosts.start(1);

            Spin.poll(() -> survey(hosts).problemOf(Route.REGISTER_GROUP).contains("restore is unfinished"));
            Spin.poll(() -> readyPage(port).contains(Restore.UNFINISHED));
            assertRejectingGroups(hosts, 1);

            restorer.restore(new Restore(1, 1L << 40, true));
            restorer.run(RestoredStoreTest::put);

            assertThat(survey(hosts).problemOf(Route.REGISTER_GROUP)).isEmpty();
            Spin.poll(() -> readyPage(port).endsWith("failed=0"));
            assertRejectingGroups(hosts, 0);
        }
    }

    private static void assertRejectingGroups(final LocalStore hosts, final int count) {
        assertThat(MetricsText.of(1, hosts.server(1).host().metrics()))
                .contains("balsa_groups_rejecting_writes{node_id=\"1\"} " + count);
    }

    private static String readyPage(final int port) {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + port + "/readyz").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (final IOException notReady) {
            return "";
        }
    }
}
