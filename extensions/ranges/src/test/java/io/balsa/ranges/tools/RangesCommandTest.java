package io.balsa.ranges.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.client.ClientConfig;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.ranges.RangeServer;
import io.balsa.ranges.RangeSettings;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangesCommandTest {
    @TempDir
    Path folder;

    /** Returns the output and the errors. {@code DIR} stands for the temporary folder. */
    private String run(final int exitCode, final String line) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(bytes, true, UTF_8);
        final PrintWriter writer = new PrintWriter(out, true, UTF_8);
        final String[] words = line.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace("DIR", folder.toString());
        }
        final int found =
                RangesCommand.commandLine(out).setOut(writer).setErr(writer).execute(words);
        assertThat(found).as(line + ": " + bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }

    private NodeConfig.Builder config() {
        return NodeConfig.builder()
                .clusterId(1)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", Ports.free(), Ports.free()))
                .dataDirectory(folder.resolve("data"))
                .set(NodeSetting.SEGMENT_BYTES, 4 << 20);
    }

    @Slow
    @Test
    void shouldNameTheSettingThatKeepsANewStoreFromStarting() throws IOException {
        final NodeConfig config = config().set(NodeSetting.CLUSTER_EXISTS, 1).build();
        try (RangeServer server = RangeServer.launch(config, RangeSettings.DEFAULTS)) {
            assertThat(run(1, "status --at " + server.host().config().self().clientAddress()))
                    .contains("cluster.exists");
        }
    }

    @EndToEnd("range store")
    @Test
    void shouldWriteReadSaveAndRestoreKeys() throws IOException {
        try (RangeServer server = RangeServer.launch(config().build(), RangeSettings.DEFAULTS)) {
            final String at = " --at " + server.host().config().self().clientAddress();
            run(0, "put a/1 one a/2 two\nlines b Zürich" + at);
            run(0, "put --hex ff00 80" + at);

            assertThat(run(0, "get b" + at)).isEqualTo("Zürich\n");
            assertThat(run(1, "get c" + at)).contains("no such key: \"c\"");
            assertThat(run(0, "get --hex ff00" + at)).isEqualTo("80\n");
            assertThat(run(0, "scan a/" + at)).isEqualTo("a/1\tone\na/2\ttwo\\nlines\n");
            assertThat(run(0, "scan --start a/2 --end c --reverse --limit 1" + at))
                    .isEqualTo("b\tZürich\n");
            assertThat(run(0, "scan a --start b0" + at)).isEmpty();
            assertThat(run(0, "scan --hex ff" + at)).isEqualTo("ff00\t80\n");
            assertThat(run(0, "scan --start b --json" + at).lines())
                    .containsExactly(
                            "{\"key\":\"b\",\"value\":\"Zürich\"}", "{\"keyHex\":\"ff00\",\"valueHex\":\"80\"}");
            assertThat(run(0, "status" + at)).containsPattern("0  \\(register\\) .* 1 +1\n +1  \"\" +\\d+");
            final JsonNode range =
                    new ObjectMapper().readTree(run(0, "status --json" + at)).at("/ranges/0");
            assertThat(range.toString()).contains("\"from\":\"\"", "\"leaderId\":1", "\"hostIds\":[1]");

            showAndEndASnapshot(server, at);

            assertThat(run(0, "backup DIR/saved --json" + at)).contains("\"keys\":4");
            assertThat(run(0, "verify DIR/saved")).contains("keys=4");
            assertThat(run(1, "restore DIR/saved" + at)).contains("the store has keys");
            run(0, "delete a/1 a/2 b missing" + at);
            run(0, "delete --hex ff00" + at);
            run(0, "restore DIR/saved" + at);
            assertThat(run(0, "get a/1" + at)).isEqualTo("one\n");
        }
    }

    private void showAndEndASnapshot(final RangeServer server, final String at) throws IOException {
        try (RangeStore store = RangeStore.open(ClientConfig.of(server.host()));
                Snapshot open = store.snapshot()) {
            assertThat(run(0, "status" + at))
                    .containsPattern(open.version() + "-\\p{XDigit}+ +\\d+ +\""
                            + ProcessHandle.current().pid() + "@");
            final String name = new ObjectMapper()
                    .readTree(run(0, "status --json" + at))
                    .at("/snapshots/0/snapshot")
                    .asText();

            run(0, "end-snapshot " + name + at);

            assertThat(run(1, "end-snapshot " + name + at)).contains("no such snapshot");
            assertThat(run(0, "status" + at)).doesNotContain("snapshot");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | unknown                                        | use one of",
                "2 | put a 1 b --dir DIR                            | the last key has no value",
                "2 | get --hex f --dir DIR                          | not hexadecimal",
                "2 | scan --start b --end a --dir DIR               | --end is below --start",
                "2 | scan --limit 0 --dir DIR                       | --limit=0",
                "2 | get a --at 127.0.0.1:1 --dir DIR               | omit one",
                "1 | get a --dir DIR                                | no store here",
                "1 | stop --dir DIR                                 | no store here",
                "1 | verify DIR                                     | no complete backup",
                "2 | start 0 --dir DIR                              | bad number of hosts",
                "2 | start --dir DIR --set node.id=2                | chooses the setting itself",
                "2 | start --dir DIR --set ranges.split.bytes=32MB  | not a number",
                "2 | start --dir DIR --set ranges.quiet.ms=1        | ranges.quiet.ms=1, min=1000",
                "2 | serve --set ranges.splits=1                    | unknown setting: ranges.splits",
                "0 | serve --check --config ../../dist/src/conf/ranges.properties --node-id 1 --data-dir DIR | valid"
            })
    void shouldCheckArgumentsBeforeAnyChange(final int exitCode, final String line, final String message) {
        assertThat(run(exitCode, line)).contains(message).hasLineCount(1);
        assertThat(folder.resolve("host-1")).doesNotExist();
    }

    @Test
    @Thorough
    void shouldFailTheCheckWhenRocksDbCannotBeLoaded() throws IOException {
        final JavaProgram check = JavaProgram.of(
                RangesCommand.class,
                "serve",
                "--check",
                "--config=../../dist/src/conf/ranges.properties",
                "--node-id=1",
                "--data-dir=" + folder);
        final Path output = folder.resolve("output");

        try (Child child = Child.start(check.lightCommand("-Djava.io.tmpdir=" + folder.resolve("missing")), output)) {
            assertThat(child.awaitExit(Spin.LIMIT)).isOne();
        }

        assertThat(output).content().contains("cannot be loaded", "noexec").doesNotContain("\tat ");
    }

    @Test
    void shouldHaveItsSettingsOnItsPage() throws IOException {
        final String page = Files.readString(Path.of("../../docs/build/ranges.md"));

        RangeSettings.DEFAULTS
                .toProperties()
                .forEach((key, value) -> assertThat(page).contains("| `" + key + "` | " + value + " |"));
    }
}
