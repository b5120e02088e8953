package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.ClientFrame;
import io.balsa.log.SyncPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigTest {
    @Test
    void shouldUseDefaultsWhenOnlyTheIdentityIsGiven() {
        final NodeConfig config = NodeConfig.fromProperties(identity());

        assertThat(config.clusterId()).isEqualTo(7);
        assertThat(config.self()).isEqualTo(new Member(1, "127.0.0.1", 7001, 8001));
        assertThat(config.members()).hasSize(2);
        assertThat(config.dataDirectory()).isEqualTo(Path.of("data/1"));
        assertThat(config.syncPolicy()).isEqualTo(SyncPolicy.EVERY_BATCH);
        assertThat(config.threadingMode()).isEqualTo(ThreadingMode.SHARED);
        assertThat(config.get(NodeSetting.TICK_MS)).isEqualTo(NodeSetting.TICK_MS.defaultValue());
    }

    @Test
    void shouldGiveTheSameSettingsWhenItsOwnPropertiesAreRead() {
        final Properties properties = identity();
        properties.setProperty("sync.policy", "never");
        properties.setProperty("threading.mode", "SHARED_INLINE_SYNC");
        properties.setProperty("segment.bytes", "8m");

        final NodeConfig config = NodeConfig.fromProperties(properties);

        assertThat(config.get(NodeSetting.SEGMENT_BYTES)).isEqualTo(8L << 20);
        assertThat(NodeConfig.fromProperties(config.toProperties()).toProperties())
                .isEqualTo(config.toProperties());
    }

    @ParameterizedTest
    @CsvSource({"data,data", "data,./data/copy", "data,other/../data", "copy/node-1,copy", "copy/node-1/data,copy"})
    void shouldRejectAnArchiveThatOverlapsTheData(final String data, final String archive) {
        final Properties properties = identity();
        properties.setProperty("data.dir", data);
        properties.setProperty("archive.dir", archive);

        assertThatThrownBy(() -> NodeConfig.fromProperties(properties))
                .hasMessageStartingWith("the archive and the data would share a directory: archive.dir=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "data/10", "data/1/../copy"})
    void shouldAcceptAnArchiveBesideTheData(final String archive) {
        final Properties properties = identity();
        properties.setProperty("archive.dir", archive);

        assertThat(NodeConfig.fromProperties(properties).archiveDirectory()).isEqualTo(Path.of(archive));
    }

    @ParameterizedTest
    @EnumSource(NodeSetting.class)
    void shouldAcceptTheDefaultWhenASettingIsChecked(final NodeSetting setting) {
        assertThat(setting.check(setting.defaultValue())).isEqualTo(setting.defaultValue());
        assertThat(setting.meaning()).isNotBlank();
        assertThat(NodeConfig.keys()).contains(setting.key());
    }

    @ParameterizedTest
    @CsvSource({"tick.ms,1", "tick.ms,10000", "election.ticks,100000", "session.window,65536", "peer.version,12"})
    void shouldAcceptValuesAtTheLimits(final String key, final String value) {
        final Properties properties = identity();
        properties.setProperty("heartbeat.ticks", "1");
        properties.setProperty(key, value);

        assertThat(NodeConfig.fromProperties(properties).toProperties()).containsEntry(key, value);
    }

    @ParameterizedTest
    @CsvSource({
        "tick.ms,0",
        "tick.ms,10001",
        "session.window,65537",
        "session.window,0",
        "commit.eager,2",
        "peer.version,13"
    })
    void shouldNameTheRangeWhenAValueIsOutsideIt(final String key, final String value) {
        assertThatThrownBy(() -> with(key, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(key + "=" + value)
                .hasMessageContaining("; use ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "10"})
    void shouldNameTheStepWhenThePeerVersionIsTooOld(final String version) {
        assertThatThrownBy(() -> with("peer.version", version))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("peer.version=" + version, "oldest=11", "remove the setting", "1f54746");
    }

    @Test
    void shouldIgnoreTheSyncThreadsOfAnOldClusterFolder() {
        assertThat(with("sync.threads", "2").toProperties())
                .isEqualTo(NodeConfig.fromProperties(identity()).toProperties());
        assertThat(NodeConfig.keys()).doesNotContain("sync.threads");
    }

    @Test
    void shouldListTheKnownKeysWhenNoneIsSimilar() {
        assertThatThrownBy(() -> with("heap", "1g"))
                .hasMessageContaining("unknown setting: heap")
                .hasMessageContaining("segment.bytes")
                .hasMessageContaining("members");
    }

    @Test
    void shouldSuggestTheKeyWhenOneIsMisspelled() {
        assertThatThrownBy(() -> with("segmnt.bytes", "1m"))
                .hasMessage("unknown setting: segmnt.bytes; did you mean segment.bytes?");
        assertThatThrownBy(() -> with("TICK_MS", "10")).hasMessageContaining("did you mean tick.ms?");
        assertThatThrownBy(() -> with("heap", "1g")).message().doesNotContain("did you mean");
        assertThatThrownBy(() -> with("2", "10.0.0.2:7400:7401")).hasMessageContaining("write all members on one line");
    }

    @ParameterizedTest
    @CsvSource({
        "node.id,3000000000",
        "node.id,99999999999999999999",
        "cluster.id,99999999999999999999",
        "first.members,3000000000",
    })
    void shouldNameTheRangeWhenAnIdIsHuge(final String key, final String value) {
        assertThatThrownBy(() -> with(key, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("setting out of range: " + key + "=" + value);
    }

    @ParameterizedTest
    @CsvSource({
        "db-1, db-1:7001:8001",
        "10.0.0.9:1:2, 10.0.0.9:1:2",
        "[fd00::1:2], [fd00::1:2]:7001:8001",
        "[fd00::1]:1:2, [fd00::1]:1:2"
    })
    void shouldTakeMissingPortsFromTheMembers(final String given, final String address) {
        final NodeConfig advertised =
                NodeConfig.fromProperties(with("advertise", given).toProperties());
        final NodeConfig bound = NodeConfig.fromProperties(with("bind", given).toProperties());

        assertThat(List.of(advertised.self(), advertised.listening(), bound.listening()))
                .extracting(Member::address)
                .containsOnly(address);
        assertThat(bound.self().address()).isEqualTo("127.0.0.1:7001:8001");
    }

    @ParameterizedTest
    @CsvSource({
        "advertise, db-1:7001",
        "advertise, fd00::1:2",
        "advertise, http://db-1",
        "advertise, 10.0.0.300",
        "advertise, 0.0.0.0",
        "advertise, [::]:1:2",
        "bind, db 1",
        "bind, :7001:8001"
    })
    void shouldNameTheSettingWhenItsAddressIsNotUsable(final String key, final String value) {
        assertThatThrownBy(() -> with(key, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(key + "=" + value);
    }

    /** Otherwise the new node would count itself as a voter from the start. */
    @Test
    void shouldNotBeAFirstMemberWhenTheNodeIsOnlyAdvertised() {
        final Properties properties = identity();
        properties.setProperty("node.id", "3");
        properties.setProperty("advertise", "db-3:1:2");

        final NodeConfig config = NodeConfig.fromProperties(properties);

        assertThat(config.firstMembers()).containsExactly(1, 2);
        assertThat(config.self()).isEqualTo(new Member(3, "db-3", 1, 2));
        assertThat(NodeConfig.fromProperties(config.toProperties()).firstMembers())
                .containsExactly(1, 2);
    }

    @Test
    void shouldNameTheSettingWhenItIsMissing() {
        for (final String key : List.of("node.id", "members", "data.dir")) {
            final Properties properties = identity();
            properties.remove(key);
            assertThatThrownBy(() -> NodeConfig.fromProperties(properties))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("setting missing: " + key);
        }
    }

    @Test
    void shouldAcceptTrueAndFalse() {
        assertThat(with("commit.eager", "true").isOn(NodeSetting.EAGER_COMMIT)).isTrue();
        assertThat(with("apply.before.persist", "False").isOn(NodeSetting.APPLY_BEFORE_PERSIST))
                .isFalse();
        assertThatThrownBy(() -> with("commit.eager", "maybe")).hasMessageContaining("write 1 or 0");
        assertThatThrownBy(() -> with("tick.ms", "true")).hasMessageContaining("write 1 to 10000 in digits");
    }

    /** Java treats an empty path as the working directory. */
    @Test
    void shouldRejectAnEmptyDataDirectory() {
        assertThatThrownBy(() -> with("data.dir", " ")).hasMessageContaining("setting is empty: data.dir=");
        assertThat(with("data.dir", ".").dataDirectory()).isEqualTo(Path.of("."));
    }

    @Test
    void shouldRemoveQuotes() {
        assertThat(with("segment.bytes", "\"8m\"").get(NodeSetting.SEGMENT_BYTES))
                .isEqualTo(8 << 20);
        assertThat(with("sync.policy", "'never'").syncPolicy()).isEqualTo(SyncPolicy.NEVER);
    }

    /** Otherwise the node would create a directory with this name in the working directory. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"/srv/balsa\"",
                "~/balsa",
                "C:balsa",
                "/srv/ba\tlsa",
                "file:/srv/balsa",
                "${HOME}/balsa",
                "$HOME/balsa",
                "%APPDATA%/balsa",
                "/srv/balsa # disk 2"
            })
    void shouldRejectAPathThatOnlyAShellUnderstands(final String path) {
        final String asItStands = (path.startsWith("/") ? "/." : "./") + path;
        assertThatThrownBy(() -> with("data.dir", path))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not a plain path: data.dir=" + path)
                .hasMessageEndingWith(
                        ". If an earlier start already created a folder with exactly this name, write " + asItStands);
        assertThat(with("data.dir", asItStands).dataDirectory().toAbsolutePath().normalize())
                .isEqualTo(Path.of(path).toAbsolutePath());
        final NodeConfig config = NodeConfig.builder()
                .properties(identity())
                .dataDirectory(Path.of(path))
                .build();
        assertThat(NodeConfig.fromProperties(config.toProperties()).dataDirectory())
                .isEqualTo(Path.of(asItStands));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u201C/srv/balsa\u201D", "/srv/balsa\u200B"})
    void shouldRejectAPathWithTheTypographyOfAWebPage(final String path) {
        assertThatThrownBy(() -> with("data.dir", path)).hasMessageContaining("not a plain path: data.dir=" + path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"12q", "", "m", "1.5", "9223372036854775807k", "-1", "-9007199254740991g"})
    void shouldSayWhatToWriteWhenAValueIsNotANumber(final String value) {
        assertThatThrownBy(() -> with("segment.bytes", value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("segment.bytes=" + value.trim());
    }

    @Test
    void shouldKeepTheOrderOfThePreferredLeaders() {
        final Properties properties = with("leader.preferred", "3, 1").toProperties();

        assertThat(NodeConfig.fromProperties(properties).preferredLeaders()).containsExactly(3, 1);
        assertThat(with("leader.preferred", "").preferredLeaders()).isEmpty();
        assertThat(with("leader.preferred", "0").preferredLeaders()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0,1", "1,2,1", "1 2", "-1", "first"})
    void shouldRejectPreferredLeadersThatAreNotDifferentNodes(final String value) {
        assertThatThrownBy(() -> with("leader.preferred", value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("leader.preferred=" + value + ";");
    }

    @Test
    void shouldRejectMinutesInAnotherUnit() {
        assertThatThrownBy(() -> with("connection.idle.ms", "5m"))
                .hasMessageContaining("m does not mean minutes here: connection.idle.ms=5m");
        assertThat(with("connection.idle.ms", "60k").get(NodeSetting.CLIENT_IDLE_MS))
                .isEqualTo(60 << 10);
    }

    @Test
    void shouldNameBothSettingsThatDoNotFit() {
        assertThatThrownBy(() -> with("heartbeat.ticks", "40"))
                .hasMessageContaining("heartbeat.ticks=40")
                .hasMessageContaining("election.ticks=40");
        assertThatThrownBy(() -> with("ingress.ring.bytes", "512k"))
                .hasMessageContaining("ingress.ring.bytes=524288")
                .hasMessageContaining("max.command.bytes=65536");
        assertThatThrownBy(() -> with("egress.ring.bytes", "3m")).hasMessageContaining("power of two");
    }

    @Test
    void shouldMakeTheBuffersLargeEnoughForTheLargestCommandAndResponse() {
        final NodeConfig commands = with("max.command.bytes", "8m");
        assertThat(commands.get(NodeSetting.INGRESS_RING_BYTES)).isEqualTo(128 << 20);
        assertThat(commands.get(NodeSetting.READ_QUEUE_BYTES)).isEqualTo(128 << 20);
        assertThat(commands.get(NodeSetting.EGRESS_RING_BYTES)).isEqualTo(4 << 20);
        assertThat(commands.get(NodeSetting.APPEND_BUFFER_BYTES)).isEqualTo(32 << 20);
        assertThat(commands.get(NodeSetting.CONNECTION_BUFFER_BYTES)).isGreaterThan(8 << 20);

        assertThat(with("max.response.bytes", "300k").get(NodeSetting.EGRESS_RING_BYTES))
                .isEqualTo(8 << 20);
        assertThat(with("max.command.bytes", "1k").get(NodeSetting.INGRESS_RING_BYTES))
                .isEqualTo(NodeSetting.INGRESS_RING_BYTES.defaultValue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"max.command.bytes", "append.max.bytes"})
    void shouldMakeThePeerBuffersLargeEnoughForTheLongestMessage(final String key) {
        final NodeConfig raised = with(key, "8m");
        assertThat(raised.get(NodeSetting.PEER_QUEUE_BYTES)).isBetween((16L << 20) + 1, 17L << 20);
        assertThat(raised.get(NodeSetting.PEER_RECEIVE_BYTES)).isBetween((8L << 20) + 1, 9L << 20);

        final NodeConfig usual = with(key, "256k");
        assertThat(usual.get(NodeSetting.PEER_QUEUE_BYTES)).isEqualTo(4 << 20);
        assertThat(usual.get(NodeSetting.PEER_RECEIVE_BYTES)).isEqualTo(1 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"peer.queue.bytes", "peer.receive.bytes"})
    void shouldKeepAPeerBufferThatIsSetBelowTheLongestMessage(final String key) {
        assertThat(with(key, "64k").toProperties()).containsEntry(key, "65536");
    }

    /** The first release accepted this size. The status of a node has become longer since then. */
    @Test
    void shouldAcceptABufferThatWasLargeEnoughForAnOlderRelease() {
        assertThat(with("connection.buffer.bytes", "70000").get(NodeSetting.CONNECTION_BUFFER_BYTES))
                .isEqualTo(ClientFrame.largestLength(64 << 10, 64 << 10));
        assertThat(with("connection.buffer.bytes", "80000").get(NodeSetting.CONNECTION_BUFFER_BYTES))
                .isEqualTo(80_000);
    }

    /** Otherwise the log would reject a command that the gateway has accepted, and each leader in turn would stop. */
    @ParameterizedTest
    @ValueSource(strings = {"segment.bytes", "append.buffer.bytes"})
    void shouldRejectALogThatIsTooSmallForTheLargestCommand(final String key) {
        assertThat(with(key, "128k").toProperties()).containsEntry(key, "131072");

        assertThatThrownBy(() -> with(key, "124k"))
                .hasMessageContaining(key + " must be at least twice max.command.bytes")
                .hasMessageContaining(key + "=126976");
    }

    @Test
    void shouldUseAllMembersAsFirstMembersByDefault() {
        assertThat(NodeConfig.fromProperties(identity()).firstMembers()).containsExactly(1, 2);
        assertThat(with("first.members", "5, 1").firstMembers()).containsExactly(1, 5);

        assertThatThrownBy(() -> with("first.members", "0,1")).hasMessageContaining("first.members=[0, 1]");
        for (final String list : new String[] {"1,x", "1 2 3", "1-3", "1,2,"}) {
            assertThatThrownBy(() -> with("first.members", list))
                    .hasMessageContaining("first.members=" + list + "; separate them with commas");
        }
    }

    @Test
    void shouldNameTheNodeWhenItIsNotAMember() {
        assertThatThrownBy(() -> with("node.id", "3")).hasMessageContaining("node.id=3");
        assertThatThrownBy(() -> with("members", "1=a:1:2,1=b:1:2")).hasMessageContaining("twice");
        assertThatThrownBy(() -> with("cluster.id", "0")).hasMessageContaining("cluster.id=0");
        assertThatThrownBy(() -> with("sync.policy", "SOMETIMES")).hasMessageContaining("EVERY_BATCH");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1",
                "1=host",
                "1=host:1",
                "x=host:1:2",
                "1=host:1:70000",
                "1=host:5:5",
                "0=host:1:2",
                "1=a:1:2;2=b:3:4",
                "1=10.0.0.300:1:2",
                "1=host:1:2:3",
                "1=my host:1:2"
            })
    void shouldShowTheFormWhenAMemberIsInvalid(final String text) {
        assertThatThrownBy(() -> Member.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db-1.example.org",
                "my_host",
                "127.1",
                "10.0.0.255",
                "::1",
                "[2001:db8::7]",
                "fe80::1%eth0",
                "müller"
            })
    void shouldAcceptANameOrAnAddressAsHost(final String host) {
        assertThat(Member.parse("1=" + host + ":7001:8001").host()).isEqualTo(host);
    }

    private static NodeConfig with(final String key, final String value) {
        final Properties properties = identity();
        properties.setProperty(key, value);
        return NodeConfig.fromProperties(properties);
    }

    private static Properties identity() {
        final Properties properties = new Properties();
        properties.setProperty("cluster.id", "7");
        properties.setProperty("node.id", "1");
        properties.setProperty("members", "1=127.0.0.1:7001:8001, 2=127.0.0.1:7002:8002");
        properties.setProperty("data.dir", "data/1");
        return properties;
    }
}
