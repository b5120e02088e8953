package io.balsa.ranges.upgrade;

import static io.balsa.ranges.Texts.bytes;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SettingsFile;
import io.balsa.ranges.RangeServer;
import io.balsa.ranges.RangeSettings;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.register.Register;
import io.balsa.rig.Ports;
import io.balsa.testing.Samples;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the hosts and the backups of the range store of each release. */
class RangeSamplesTest {
    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldHaveASampleOfEachFormatThatIsWrittenToday() throws Exception {
        Samples.assertCover("range store", Format.VERSION);
        Samples.assertCover("commands of the range store", new Register().commandVersion());
        Samples.assertCover(
                "backup of the range store", Samples.constant("io.balsa.ranges.backup.BlockFile", "FORMAT_VERSION"));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"6353196", "b8cd5d4", "066fc65", "1f54746"})
    void shouldOpenKilledHostsAndFinishTheirTransactions(final String release) throws IOException {
        Samples.unpack(release + "-ranges", folder);

        final RangeStore store = start("ranges", 3);

        assertHolds(store, "ranges.txt");
        // Unfinished transactions had locked these keys.
        store.run(tx -> {
            Stream.of("a/committed", "z/committed", "a/prepared", "z/prepared")
                    .forEach(key -> tx.put(bytes(key), bytes("1")));
            return null;
        });
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"6353196", "066fc65", "1f54746"})
    void shouldRestore(final String release) throws IOException {
        Samples.unpack(release + "-ranges", folder);
        Files.writeString(
                Files.createDirectories(folder.resolve("new/host-1")).resolve("host.properties"),
                "cluster.id=8\nnode.id=1\nsegment.bytes=4m\nranges.memory.bytes=16m");
        final RangeStore store = start("new", 1);

        restore(store);

        assertHolds(store, "ranges-backup.txt");
    }

    @Slow
    @Test
    void shouldRefuseReadsUntilAnInterruptedRestoreIsComplete() throws IOException {
        Samples.unpack("066fc65-ranges", folder);
        final RangeStore store = start("restoring", 1);

        assertThatThrownBy(() -> dump(store)).hasMessageContaining("restore");
        restore(store);

        assertHolds(store, "ranges-backup.txt");
    }

    @Slow
    @Test
    void shouldRefuseToRestoreUnderTheClusterIdOfTheBackup() throws IOException {
        Samples.unpack("1f54746-ranges", folder);
        final RangeStore store = start("same-id", 1);

        assertThatThrownBy(() -> restore(store)).hasMessageContaining("cluster.id");

        assertThat(dump(store)).isEmpty();
    }

    /** Starts hosts with their stored settings, but on free ports. */
    private RangeStore start(final String name, final int count) throws IOException {
        final Member[] members = IntStream.rangeClosed(1, count)
                .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
                .toArray(Member[]::new);
        for (final Member member : members) {
            final Path host = folder.resolve(name + "/host-" + member.nodeId());
            final Properties properties = SettingsFile.read(host.resolve("host.properties"));
            final RangeSettings settings = RangeSettings.takeFrom(properties);
            final NodeConfig config = NodeConfig.builder()
                    .properties(properties)
                    .members(members)
                    .dataDirectory(host.resolve("data"))
                    .set(NodeSetting.MONITORING_PORT, 0)
                    .set(NodeSetting.ELECTION_TICKS, 100)
                    .build();
            opened.add(RangeServer.launch(config, settings));
        }
        final RangeStore store = RangeStore.open(ClientConfig.builder()
                .members(Stream.of(members).map(Member::clientAddress).collect(joining(",")))
                .requestTimeout(Duration.ofMinutes(1))
                .build());
        opened.add(0, store);
        return store;
    }

    private void restore(final RangeStore store) throws IOException {
        store.restore(folder.resolve("ranges-backup"), line -> {});
    }

    private void assertHolds(final RangeStore store, final String file) throws IOException {
        assertThat(dump(store)).isEqualTo(Files.readAllLines(folder.resolve(file)));
    }

    private static List<String> dump(final RangeStore store) {
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.scan(new byte[0], null, Integer.MAX_VALUE).stream()
                    .map(row -> HexFormat.of().formatHex(row.getKey()) + "\t"
                            + HexFormat.of().formatHex(row.getValue()))
                    .toList();
        }
    }
}
