package io.balsa.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.tools.CommandLines;
import io.balsa.kv.tools.SettingsFile;
import io.balsa.kv.tools.server.ServerProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TranslateCommandTest {
    private static final String CLUSTER = "b=https://two:2380,a=https://one:2380";
    private static final List<String> FLAGS = List.of(
            "--name=b",
            "--initial-cluster=" + CLUSTER,
            "--listen-client-urls=https://127.0.0.1:2379,https://two:2379",
            "--cert-file=/a b.crt",
            "--peer-cert-file=p.crt",
            "--cors=x");

    @TempDir
    private Path folder;

    private final StringWriter errors = new StringWriter();

    @Test
    void shouldReadEachFormOfTheSameFlags() throws IOException {
        final Map<String, String> variables = new TreeMap<>();
        FLAGS.stream()
                .map(flag -> flag.substring(2).split("=", 2))
                .forEach(parts -> variables.put(
                        "ETCD_" + parts[0].toUpperCase(Locale.ROOT).replace('-', '_'), parts[1]));
        final String yaml = """
                name: 'b'
                wal-dir:
                initial-cluster: %s
                listen-client-urls: https://127.0.0.1:2379,https://two:2379
                client-transport-security:
                  cert-file: /a b.crt # a comment
                peer-transport-security: {cert-file: p.crt}
                cors: [x]
                """.formatted(CLUSTER);

        final Properties expected = translate(
                Map.of(), Stream.concat(Stream.of("--", "etcd"), FLAGS.stream()).toArray(String[]::new));

        assertThat(expected)
                .containsEntry("node.id", "2")
                .containsEntry("members", "1=one:2380:7380,2=two:2380:7380")
                .containsEntry("etcd.bind", "127.0.0.1,two")
                .containsEntry("etcd.tls.certificate", "/a b.crt")
                .containsEntry("tls.certificate", "p.crt");
        assertThat(errors.toString())
                .contains("not translated: --cors=x", "urn:balsa:" + expected.get("cluster.id") + ":2");
        assertThat(translate(variables)).isEqualTo(expected);
        assertThat(translate(Map.of("ETCD_NAME", "a", "ETCD_CONFIG_FILE", file(yaml))))
                .isEqualTo(expected);
        assertThat(translate(Map.of(), file(yaml), "--", "--name", "a"))
                .containsEntry("node.id", "1")
                .containsEntry("cluster.id", expected.get("cluster.id"));
        assertThat(translate(Map.of("ETCD_CONFIG_FILE", file(yaml)), "--", "--name", "a"))
                .containsEntry("node.id", "1");
        for (final String text : List.of(
                variables.entrySet().stream()
                        .map(each -> "; as systemd reads it\n" + each.getKey() + " = " + each.getValue() + "\n")
                        .collect(Collectors.joining()),
                yaml,
                "spec:\n containers:\n - name: etcd\n   command:\n   - etcd\n   - " + String.join("\n   - ", FLAGS),
                variables.entrySet().stream()
                        .map(each -> "export " + each.getKey() + "=\"" + each.getValue() + "\" # x\n")
                        .collect(Collectors.joining()))) {
            assertThat(translate(Map.of(), file(text))).as(text).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--auto-compaction-retention 2 | etcd.compaction.keep.s | 7200",
                "--auto-compaction-retention=1h30m | etcd.compaction.keep.s | 5400",
                "--auto-compaction-mode=revision -auto-compaction-retention=9 | etcd.compaction.keep.revisions | 9",
                "--experimental-watch-progress-notify-interval=5000000000 | etcd.watch.progress.s | 5",
                "--watch-progress-notify-interval=200ms | etcd.watch.progress.s | 1",
                "--quota-backend-bytes=0 | etcd.quota.bytes | 2147483648",
                "--quota-backend-bytes -1 | etcd.quota.bytes |",
                "--max-request-bytes=33554432 | etcd.max.request.bytes | 7340032",
                "--heartbeat-interval=500 --election-timeout=5000 | election.ticks | 500",
                "--unsafe-no-fsync --name x | sync.policy | NEVER",
                "--listen-peer-urls=http://[::]:9 | bind | [::]:9:7380",
                "--listen-metrics-urls=http://[::1]:9 | etcd.metrics.urls | http://[::1]:9",
                "--data-dir=a\\b/ | data.dir | a\\b-balsa"
            })
    void shouldWriteSettingsThatTheNodeAccepts(final String flags, final String key, final String value)
            throws IOException {
        final Properties settings = translate(Map.of(), ("-- " + flags).split(" ", -1));

        assertThat(settings.getProperty(key)).isEqualTo(value);
        assertThat(check()).as("%s", errors).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "--listen-client-urls=https://a:1 --trusted-ca-file=ca, names its user",
        "--enable-grpc-gateway=false, serves gRPC and JSON"
    })
    void shouldWarnWhereTheNodeAllowsMoreThanEtcd(final String flags, final String warning) throws IOException {
        translate(Map.of(), ("-- " + flags).split(" ", -1));

        assertThat(errors.toString()).contains(warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--listen-client-urls=https://a:1", "--initial-advertise-peer-urls=https://a:1"})
    void shouldNotLetTheNodeStartWithLessProtection(final String flag) throws IOException {
        assertThat(translate(Map.of(), "--", flag)).containsEntry("tls.mode", "REQUIRED");
        assertThat(check()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "initial-cluster: x=http://a:1",
                "initial-cluster: a",
                "election-timeout: 1s",
                "auto-compaction-retention: 1d",
                "ETCD_NAME=$HOST",
                "ETCD_NAME=a\nb",
                "ETCD_NAME=a ETCD_DATA_DIR=b",
                "a: [",
                "text",
                "",
                "# ETCD_NAME=a",
                "NAME=a",
                "spec: {}",
                "listen-client-urls: a:1"
            })
    void shouldRejectInvalidInputInOneLine(final String text) throws IOException {
        assertThat(translate(Map.of(), file(text))).isEmpty();
        assertThat(errors.toString().lines())
                .singleElement()
                .asString()
                .startsWith("translate: ")
                .contains("; ");
    }

    private String file(final String text) throws IOException {
        return Files.writeString(folder.resolve("etcd"), text).toString();
    }

    private Properties translate(final Map<String, String> variables, final String... arguments) throws IOException {
        final StringWriter out = new StringWriter();
        CommandLines.of(new TranslateCommand(variables))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(arguments);
        return SettingsFile.read(Files.writeString(folder.resolve("node"), out.toString()));
    }

    private int check() {
        return ServerProgram.commandLine()
                .setErr(new PrintWriter(errors))
                .execute("--check", "--config=" + folder.resolve("node"));
    }
}
