package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.testing.Slow;
import io.balsa.tools.CommandLines;
import io.balsa.tools.setup.SetupCommand;
import io.balsa.tools.setup.Store;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class EtcdSettingsTest {
    private static final NodeConfig NODE = NodeConfig.builder()
            .clusterId(1)
            .nodeId(1)
            .members(new Member(1, "one", 1, 2), new Member(2, "two", 1, 2))
            .dataDirectory(Path.of("data"))
            .build();

    private static final Member JOINED = new Member(3, "three", 1, 2);

    @Test
    void shouldExpectTheSamePortOnAllHosts() {
        final EtcdSettings settings = EtcdSettings.of(settings("etcd.port", "2379"), NODE);

        assertThat(NODE.members()).map(settings::addressOf).containsExactly("one:2379", "two:2379");
        assertThat(settings.addressOf(JOINED)).isEqualTo("three:2379");
    }

    @Test
    void shouldExpectTheSamePortOnAMemberThatIsNotListed() {
        final Properties given = settings("etcd.addresses", "1=public:5");
        given.setProperty("etcd.port", "5");

        assertThat(NODE.members()).map(EtcdSettings.of(given, NODE)::addressOf).containsExactly("public:5", "two:5");
    }

    @Test
    void shouldGuessNoAddressWhenTheSettingListsSeveralPorts() {
        final Properties given = settings("etcd.addresses", "1=one:5,2=one:6");
        given.setProperty("etcd.port", "5");
        final EtcdSettings settings = EtcdSettings.of(given, NODE);

        assertThat(NODE.members()).map(settings::addressOf).containsExactly("one:5", "one:6");
        assertThat(settings.addressOf(JOINED)).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd.port|65536|etcd.port=65536",
                "etcd.port|x|etcd.port=x",
                "etcd.addresses|one:1|etcd.addresses=one:1",
                "etcd.max.request.bytes|8000000|etcd.max.request.bytes=8000000",
                "etcd.port|2|already uses this port",
                "etcd.bind|one:2379|etcd.bind=one:2379",
                "etcd.quota.bytes|2GB|etcd.quota.bytes=2GB",
                "etcd.quota.bytes|1023k|at least 1m",
                "etcd.compaction.keep.s|1h|etcd.compaction.keep.s=1h",
                "etcd.metrics.urls|http://one:2379|etcd.metrics.urls=http://one:2379",
                "etcd.metrics.urls|https://one:2381|https only with",
                "etcd.prot|1|unknown setting: etcd.prot",
                "etcd.tls.key|a|setting missing: etcd.tls.certificate"
            })
    void shouldNameAWrongSetting(final String key, final String value, final String message) {
        final Properties settings = settings("etcd.port", "2379");
        settings.setProperty(key, value);

        assertThatThrownBy(() -> EtcdSettings.of(settings, NODE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void shouldNeedAPort() {
        assertThatThrownBy(() -> EtcdSettings.of(settings("etcd.max.txn.operations", "5"), NODE))
                .hasMessage("setting missing: etcd.port");
    }

    @Test
    void shouldNameAMisspelledPort() {
        assertThatThrownBy(() -> EtcdSettings.of(settings("etcd.prot", "2379"), NODE))
                .hasMessageStartingWith("unknown setting: etcd.prot");
    }

    @Slow
    @ParameterizedTest
    @CsvSource({
        "etcd.prot=2379, 2, unknown setting: etcd.prot",
        "etcd.port=7401, 2, already uses this port",
        "etcd.port=2379 --set=witness=1, 2, witness",
        "etcd.port=2379 --set=etcd.metrics.urls=https://one:2381, 0, ''"
    })
    void shouldLetSetupWriteOnlyWhatTheNodeAccepts(
            final String setting, final int exitCode, final String message, @TempDir final Path folder) {
        final StringWriter errors = new StringWriter();
        final Path written = folder.resolve("written");
        final CommandLine setup = CommandLines.of(
                        new SetupCommand(System.out, Store.KEY_VALUE, ServerProgram::checkSettings))
                .setErr(new PrintWriter(errors, true));
        final String[] arguments = Stream.concat(
                        Stream.of("--dir=" + written, "--admin=anna", "one"),
                        Stream.of(("--set=" + setting).split(" ")))
                .toArray(String[]::new);

        assertThat(CommandLines.run(setup, System.out, arguments)).isEqualTo(exitCode);

        assertThat(errors.toString()).contains(message);
        assertThat(Files.exists(written)).isEqualTo(exitCode == 0);
    }

    private static Properties settings(final String key, final String value) {
        final Properties settings = new Properties();
        settings.setProperty(key, value);
        return settings;
    }
}
