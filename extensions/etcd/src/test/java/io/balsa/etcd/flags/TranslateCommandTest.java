package io.balsa.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.node.SettingsFile;
import io.balsa.tools.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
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
                "--experimental-watch-progress-notify-interval=9s --watch-progress-notify-interval=2s | etcd.watch.progress.s | 2",
                "--initial-cluster=default=http://localhost:1, | members | 1=localhost:1:5001",
                "--quota-backend-bytes=0 | etcd.quota.bytes | 2147483648",
                "--quota-backend-bytes -1 | etcd.quota.bytes |",
                "--max-request-bytes=33554432 | etcd.max.request.bytes | 7340032",
                "--heartbeat-interval=500 --election-timeout=5000 | election.ticks | 500",
                "--unsafe-no-fsync --name x | sync.policy | NEVER",
                "--listen-peer-urls=http://[::1]:9 | bind | [::1]:9:7380",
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
    @ValueSource(
            strings = {"--listen-peer-urls=http://[::]:9", "--listen-client-urls=http://127.0.0.1:9,http://0.0.0.0:9"})
    void shouldLeaveItToTheOperatorToTrustTheNetwork(final String flag) throws IOException {
        assertThat(translate(Map.of(), "--", flag)).doesNotContainKey("network.trusted");
        assertThat(errors.toString()).contains("does not start with plain ports");
        assertThat(check()).isEqualTo(2);

        final Path file = folder.resolve("node");
        Files.writeString(file, Files.readString(file).replace("# network.trusted=1", "network.trusted=1"));

        assertThat(check()).as("%s", errors).isZero();
    }

    @ParameterizedTest
    @CsvSource({"/etc/kubernetes/pki/etcd/ca.crt, kube-apiserver-etcd-client", "/etc/etcd/ca.crt,"})
    void shouldNameAnAdministratorOnlyForKubeadm(final String authority, final String name) throws IOException {
        final Properties settings =
                translate(Map.of(), "--", "--listen-client-urls=https://a:1", "--trusted-ca-file=" + authority);

        assertThat(settings.getProperty("admin.users")).isEqualTo(name);
        assertThat(errors.toString()).contains("admin.users may compact");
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
                "ETCD_ENDPOINTS=a:1\nETCD_CERT_FILE=a",
                "DAEMON_ARGS=--data-dir --name a",
                "[Service]\nExecStart=/bin/etcd --name=a\nEnvironmentFile=-/no/such/file",
                "ETCD_VERSION=3.6.5",
                "name: chart\nversion: 1",
                "name: {{ host }}",
                "metrics: {enabled: true}\nauth: {rootPassword: hush}",
                "auth: \"hush\nname: a",
                "ETCD_NAME=a\nETCD_ROOT_PASSWORD=\"hush",
                "ETCD_NAME=a \\\n ETCD_ROOT_PASSWORD=hush",
                "DAEMON_ARGS=--discovery-password=a hush",
                "ETCD_INITIAL_CLUSTER=http://root:hush@a:1",
                "ETCD_INITIAL_CLUSTER_TOKEN=$hush",
                "ETCD_LISTEN_CLIENT_URLS=root:hush@a:1",
                "ETCD_CORS=* \\\n PASSWORD=hush",
                "ETCD_NAME=a\nexport CORES=4 ETCD_DATA_DIR=/d",
                "ETCD_NAME=a\nCORES=4 etcd --data-dir=/d",
                "ETCD_NAME=a\nPASSWORD='hush\nETCD_DATA_DIR=/d\n# don't edit",
                "[Service]\nExecStart=/bin/kube-apiserver --feature-gates=A=true",
                "[Service]\nExecStart=/bin/etcd grpc-proxy start --data-dir=a",
                "[Service]\nExecStart=/bin/etcd --name=a\n --discovery-password=hush",
                "[Service]\nExecStart=/bin/etcd --name=a\nEnvironmentFile=/no/such/file",
                "[Service]\nExecStart=/bin/etcd --data-dir=/%H",
                "services: {app: {image: app, environment: [ETCD_NAME=a]}}",
                "services: {a: {command: etcd --name a}, b: {command: etcd --name b}}",
                "services: {a: {command: etcd --name a, extends: {service: b}}}",
                "services: {a: {command: sh -c 'etcd --name a || etcd --name b'}}",
                "kind: ClusterConfiguration\netcd: {local: {dataDir: /a}}",
                "kind: ClusterConfiguration\netcd: {external: {}}",
                "listen-client-urls: a:1"
            })
    void shouldRejectInvalidInputInOneLine(final String text) throws IOException {
        assertThat(translate(Map.of(), file(text))).isEmpty();
        assertThat(errors.toString().lines())
                .singleElement()
                .asString()
                .startsWith("translate: ")
                .contains("; ")
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "headings.env",
                "flags.service",
                "shell.service",
                "docker.service",
                "compose.yaml -- --name=b",
                "config.compose.yaml",
                "set.yaml"
            })
    void shouldReadTheSameMemberFromEachKindOfFile(final String command) throws Exception {
        final String[] words = command.split(" ", -1);
        words[0] = Path.of(getClass().getResource("/translate/" + words[0]).toURI())
                .toString();

        assertThat(translate(Map.of("HOURS", "2"), words))
                .as("%s", errors)
                .containsEntry("node.id", "2")
                .containsEntry("members", "1=one:2380:7380,2=two:2380:7380")
                .containsEntry("data.dir", "/disk/a b-balsa")
                .containsEntry("etcd.compaction.keep.s", "7200");
        assertThat(errors + Files.readString(folder.resolve("node"))).doesNotContain("hush", "no volume");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_NAME=a\nOWNER=Bob's team\nETCD_DATA_DIR=/var/lib/r&d\n# don't edit",
                "ETCD_ROOT_PASSWORD=hu\"sh\nETCD_DATA_DIR=/var/lib/r&d",
                "ETCD_DATA_DIR='/var/lib/r&d'; export ETCD_DATA_DIR",
                "ETCD_DATA_DIR='/var/lib/r&d';\nexport ETCD_NAME ETCD_DATA_DIR",
                "ETCD_OPTS=\"$ETCD_OPTS --data-dir=/var/lib/r&d\"",
                "name: a\ndata-dir: /var/lib/r&d\nowner: me",
                "[Service]\nExecStart=etcd\nEnvironment=ETCD_DATA_DIR=/var/lib/r&d",
                "[Service]\nEnvironment='ETCD_OPTS=--data-dir /var/lib/r&d'",
                "[Service]\nExecStart=wrapper\nEnvironment=ETCD_MAX_WALS=1 ETCD_OPTS=--data-dir=/var/lib/r&d",
                "[Service]\nStateDirectory=r&d\nExecStart=etcd --data-dir ${STATE_DIRECTORY}",
                "[Service]\nEnvironmentFile=-/no/file\nExecStart=etcd --data-dir /var/lib/r&d --advertise-client-urls http://a:1",
                "[Service]\nExecStart=sh -c \"etcd --name a >> log 2>&1 --data-dir '/var/lib/r&d'\"",
                "spec: {containers: [{name: etcd, image: own/store, args: [--data-dir=/var/lib/r&d]}]}",
                "spec: {containers: [{command: [etcd, --data-dir=/var/lib/r&d], env: [{name: ETCD_MAX_TXN_OPS}]}]}",
                "services: {etcd: {build: ., command: --data-dir=/var/lib/r&d}}",
                "services: {a: {command: etcd --data-dir=/var/lib/r&d}, app: {command: sh -c 'await etcd; . /no/file'}}"
            })
    void shouldFindTheDataDirectory(final String text) throws IOException {
        assertThat(translate(Map.of(), file(text))).as("%s", errors).containsEntry("data.dir", "/var/lib/r&d-balsa");
    }

    @Test
    void shouldKeepTheBackslashesOfAPath() throws IOException {
        assertThat(translate(Map.of(), file("ETCD_DATA_DIR=D:\\etcd"))).containsEntry("data.dir", "D:\\etcd-balsa");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "log-level: info | found no peer address",
                "services: {a: {command: etcd --data-dir=/d, volumes: [/d:/d, /fast:/d/member]}} | has a volume of its own",
                "'[Service]\nBindPaths=/fast:/d\nExecStart=etcd --data-dir=/d' | BindPaths"
            })
    void shouldWarnWhereTheResultIsAGuess(final String text, final String warning) throws IOException {
        assertThat(translate(Map.of(), file(text))).isNotEmpty();
        assertThat(errors.toString()).contains(warning);
    }

    @Test
    void shouldFillTheGapsOfKubeadmsConfiguration() throws IOException {
        final String text = "kind: ClusterConfiguration\ncertificatesDir: ''\n"
                + "etcd: {local: {dataDir: '', extraArgs: {listen-peer-urls: 'https://10.0.0.1:2380'}}}";

        assertThat(translate(Map.of(), file(text)))
                .containsEntry("members", "1=10.0.0.1:2380:7380")
                .containsEntry("data.dir", "/var/lib/etcd/balsa")
                .containsEntry("tls.key", "/etc/kubernetes/pki/etcd/peer.key");
        assertThat(translate(Map.of(), file(text.replace("10.0.0.1", "0.0.0.0"))))
                .isEmpty();
    }

    @Test
    void shouldReadTheVariablesAndDropInsOfAUnit() throws IOException {
        Files.writeString(folder.resolve("etcd.env"), "ETCD_MAX_TXN_OPS=2\nMORE=--data-dir /new");
        Files.writeString(
                Files.createDirectory(folder.resolve("etcd.d")).resolve("1.conf"),
                "[Service]\nExecStart=\nExecStart=etcd $MORE");

        final String unit = file("[Service]\nEnvironmentFile=" + folder
                + "/%p.env\nEnvironment=ETCD_NAME=%H ETCD_MAX_TXN_OPS=1\nExecStart=etcd --unsafe-no-fsync");

        assertThat(translate(Map.of(), unit))
                .containsEntry("etcd.max.txn.operations", "2")
                .containsEntry("data.dir", "/new-balsa")
                .doesNotContainKey("sync.policy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{max-txn-ops: '9'}", "[{name: max-txn-ops, value: '9'}]"})
    void shouldAddTheFlagsThatKubeadmSets(final String extraArgs) throws IOException {
        final String cluster =
                "kind: ClusterConfiguration\ncertificatesDir: /pki\netcd: {local: {extraArgs: " + extraArgs + "}}";

        final Properties settings = translate(
                Map.of(),
                file(cluster + "\n---\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: 10.0.0.1}"));

        assertThat(settings)
                .containsEntry("members", "1=10.0.0.1:2380:7380")
                .containsEntry("etcd.bind", "127.0.0.1,10.0.0.1")
                .containsEntry("etcd.tls.authorities", "/pki/etcd/ca.crt")
                .containsEntry("tls.key", "/pki/etcd/peer.key")
                .containsEntry("data.dir", "/var/lib/etcd/balsa")
                .containsEntry("etcd.max.txn.operations", "9");
        assertThat(translate(Map.of(), file(cluster), "--", "--name=a", "--initial-cluster=a=https://10.0.0.1:2380"))
                .isEqualTo(settings);
    }

    @ParameterizedTest
    @CsvSource({
        "/var/etcd, hostPath: {path: /fast}, /var/etcd/balsa, data.dir=/fast/balsa",
        "/var, hostPath: {path: /fast}, /var/etcd-balsa, data.dir=/fast/etcd-balsa",
        "/var/etcd/, emptyDir: {}, /var/etcd/balsa, ends with the pod",
        "/var/et, hostPath: {path: /fast}, /var/etcd-balsa, no volume holds"
    })
    void shouldKeepTheDataOnTheVolumeOfAPod(
            final String mount, final String volume, final String data, final String warning) throws IOException {
        final String pod =
                file("spec: {containers: [{command: [etcd, --data-dir=/var/etcd], volumeMounts: [{name: v, mountPath: "
                        + mount + "}]}], volumes: [{name: v, " + volume + "}]}");

        assertThat(translate(Map.of(), pod)).containsEntry("data.dir", data);
        assertThat(errors.toString()).contains(warning);
    }

    @Test
    void shouldKeepTheDataOnTheVolumeOfThisMachine() throws IOException {
        final Path real = Files.createDirectory(folder.resolve("real")).toRealPath();
        final Path link = Files.createSymbolicLink(folder.resolve("link"), real);

        assertThat(translate(Map.of("ETCD_DATA_DIR", link.toString()))).containsEntry("data.dir", real + "-balsa");
        assertThat(errors.toString()).doesNotContain("data.dir");
        assertThat(translate(Map.of("ETCD_DATA_DIR", "/dev")))
                .as("a mount point")
                .containsEntry("data.dir", "/dev/balsa");
        translate(Map.of("ETCD_DATA_DIR", real + "/missing"));
        assertThat(errors.toString()).contains("is not visible here");
        Files.createSymbolicLink(real.resolve("member"), Path.of("/dev"));
        translate(Map.of("ETCD_DATA_DIR", real.toString()));
        Files.delete(real.resolve("member"));
        assertThat(errors.toString()).contains("has a volume of its own");
    }

    @Test
    void shouldWarnOnlyOfTheFeatureGatesThatMatter() throws IOException {
        translate(Map.of(), "--", "--feature-gates=InitialCorruptCheck=true,SetMemberLocalAddr=true");

        assertThat(errors.toString()).contains("SetMemberLocalAddr").doesNotContain("InitialCorruptCheck");
    }

    @Test
    void shouldRejectVariablesThatGrowWithoutBound() throws IOException {
        assertThat(translate(Map.of(), file("A=a\n" + "A=$A$A\n".repeat(40)))).isEmpty();
        assertThat(errors.toString()).contains("too long");
    }

    @Test
    void shouldReadAByteOrderMarkAndTheLineEndsOfWindows() throws IOException {
        final String text = "[Service]\nExecStart=/usr/bin/etcd '" + String.join("' \\\n  '", FLAGS) + "'\n";
        final Properties plain = translate(Map.of(), file(text));

        assertThat(translate(Map.of(), file("\uFEFF" + text.replace("\n", "\r\n"))))
                .isNotEmpty()
                .isEqualTo(plain);
    }

    @Test
    void shouldNameTheCauseWhenTheTextIsDamaged() throws IOException {
        final String text = "#\u00A0\netcd " + String.join(" ", FLAGS);

        assertThat(translate(Map.of(), file(text + "\u00A0--debug"))).isEmpty();
        assertThat(translate(
                        Map.of(),
                        Files.writeString(folder.resolve("wide"), text, StandardCharsets.UTF_16)
                                .toString()))
                .isEmpty();

        assertThat(errors.toString()).contains("no-break space: line=2", "not as UTF-16");
    }

    private String file(final String text) throws IOException {
        return Files.writeString(folder.resolve("etcd"), text).toString();
    }

    @Test
    void shouldRefuseAVariableThatJavaCouldNotDecode() throws IOException {
        assertThat(translate(Map.of("ETCD_DATA_DIR", "/var/lib/caf\uFFFD"))).isEmpty();

        assertThat(errors.toString()).contains("undecodable bytes", "data.dir");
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
