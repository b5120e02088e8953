package io.balsa.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.node.SettingsFile;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import io.balsa.tls.CertificateUser;
import io.balsa.tls.TlsConfig;
import io.balsa.tools.CommandLines;
import io.balsa.tools.ServerOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupCommandTest {
    @TempDir
    private Path place;

    /** Returns the exit code, and then the output. */
    private String run(final String folder, final String words) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(bytes, true, UTF_8);
        final String[] arguments = Stream.concat(
                        Stream.of("--dir", place.resolve(folder) + ""), Stream.of(words.split(" ")))
                .toArray(String[]::new);
        final SetupCommand command = new SetupCommand(out, Store.KEY_VALUE, ServerProgram::checkSettings);
        final int exitCode =
                CommandLines.run(CommandLines.of(command).setErr(new PrintWriter(out, true, UTF_8)), out, arguments);
        return exitCode + " " + bytes.toString(UTF_8);
    }

    private Properties settings(final String file) throws IOException {
        return SettingsFile.read(place.resolve(file));
    }

    private X509Certificate certificate(final String file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(place.resolve(file))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private Map<Path, String> contents() throws IOException {
        final Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(place)) {
            for (final Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Arrays.toString(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    /** No machine has the address 192.0.2.1. */
    @Test
    void shouldFailTheCheckOfAFolderOnAnotherMachine() throws IOException {
        assertThat(run("a", "--admin anna 192.0.2.1")).startsWith("0 ");
        final Properties ofNode = settings("a/node-1/node.properties");
        ofNode.setProperty("data.dir", place.resolve("data").toString());

        assertThatThrownBy(() -> ServerOptions.checkMachine(NodeConfig.fromProperties(ofNode)))
                .hasMessageContaining("not an address of this machine: node=1, address=192.0.2.1");

        ofNode.setProperty("bind", "0.0.0.0");
        assertThatCode(() -> ServerOptions.checkMachine(NodeConfig.fromProperties(ofNode)))
                .doesNotThrowAnyException();
    }

    @Slow
    @Test
    void shouldWriteFoldersThatWorkWhereverTheyAreMoved() throws IOException {
        final List<Integer> ports = FreePorts.find(27_400, 2);
        assertThat(run("a", "--admin anna 127.0.0.1:" + ports.get(0) + ":" + ports.get(1)))
                .startsWith("0 ");
        Files.move(place.resolve("a/node-1"), place.resolve("machine"));
        Files.move(place.resolve("a/user-anna"), place.resolve("laptop"));
        final Properties ofNode = settings("machine/node.properties");
        ofNode.setProperty("data.dir", place.resolve("data").toString());
        final NodeConfig config = NodeConfig.fromProperties(ofNode);
        ServerOptions.checkMachine(config);

        final RaftNode node = RaftNode.launch(config, new KvStateMachine());
        try (node;
                KvClient client = KvClient.connect(ClientConfig.builder()
                        .members(config.self().clientAddress())
                        .tls(TlsConfig.ofProperties(settings("laptop/client.properties")))
                        .build())) {
            assertThat(client.put("city".getBytes(UTF_8), "Lisbon".getBytes(UTF_8))
                            .isApplied())
                    .isTrue();
        }
    }

    @Slow
    @Test
    void shouldAddMachinesAndUsersWithoutChangingAKey() throws IOException, GeneralSecurityException {
        run("a", "--admin anna 10.0.0.1");
        final Map<Path, String> before = contents();
        before.keySet().removeIf(file -> file.endsWith("setup.properties") || file.endsWith("LOCK"));

        assertThat(run("a", "--admin anna 10.0.0.1")).startsWith("0 ").contains("exists, and stays as it is");
        assertThat(run("a", "db-2.example.org --user authority"))
                .startsWith("0 ")
                .contains("cluster add 2");

        assertThat(contents()).containsAllEntriesOf(before);
        final String clusterId = settings("a/node-1/node.properties").getProperty("cluster.id");
        assertThat(settings("a/node-2/node.properties")).containsEntry("cluster.id", clusterId);
        final X509Certificate machine = certificate("a/node-2/node.pem");
        machine.verify(certificate("a/node-1/authorities.pem").getPublicKey());
        assertThat(machine.getSubjectAlternativeNames().stream().map(name -> name.get(1) + ""))
                .contains("urn:balsa:" + clusterId + ":2", "db-2.example.org");
        assertThat(CertificateUser.named(certificate("a/user-authority/client.pem")))
                .isEqualTo("authority");
    }

    @Slow
    @Test
    void shouldRenewACertificateWhoseFolderWasMovedAway() throws IOException, GeneralSecurityException {
        run("a", "--ranges --admin anna 10.0.0.1");
        Files.move(place.resolve("a/node-1"), place.resolve("old"));

        assertThat(run("a", "10.0.0.1 --days 3000")).startsWith("0 ");

        assertThat(certificate("a/node-1/ranges.pem").getNotAfter())
                .isAfter(certificate("old/ranges.pem").getNotAfter());
        assertThat(Files.readAllLines(place.resolve("a/node-1/ranges.properties")))
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(place.resolve("old/ranges.properties")));
    }

    @Slow
    @Test
    @OnlyOnLinux("modes of files")
    void shouldGiveEachClusterItsOwnIdAndKeepAllFilesPrivate() throws IOException {
        run("a", "--admin anna 10.0.0.1");
        run("b", "--admin anna 10.0.0.1");

        assertThat(settings("a/node-1/node.properties").getProperty("cluster.id"))
                .isNotEqualTo(settings("b/node-1/node.properties").getProperty("cluster.id"));
        try (Stream<Path> all = Files.walk(place.resolve("a"))) {
            assertThat(all.toList())
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }
    }

    @Slow
    @Test
    void shouldChangeNothingWhenALaterRunContradictsTheFirst() throws IOException {
        run("a", "--admin anna 10.0.0.1");
        final Map<Path, String> before = contents();

        for (final String words : List.of("--admin anna 10.0.1.1", "--ranges 10.0.0.2", "--cluster-id 7 10.0.0.2")) {
            assertThat(run("a", words)).startsWith("2 ").contains("belongs to another cluster");
        }
        assertThat(run("a", "--admin bob")).startsWith("2 ").contains("admin.users=anna");
        assertThat(run("a", "1=10.0.0.2")).startsWith("2 ").contains("belongs to another address");
        assertThat(run("a", "10.0.0.1 --set zone=2")).startsWith("2 ").contains("whose folder is new");
        assertThat(contents()).isEqualTo(before);

        Files.move(place.resolve("a/authority"), place.resolve("safe"));
        assertThat(run("a", "--user bob")).startsWith("1 ").contains("put it back");
        Files.move(place.resolve("safe"), place.resolve("a/authority"));
        assertThat(run("a", "--user bob")).startsWith("0 ");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, needs machines and an administrator",
        "--admin anna, needs machines and an administrator",
        "--user bob, folder of an earlier run",
        "--admin * 10.0.0.1, not a user name",
        "--admin anna --user ../bob 10.0.0.1, not a user name",
        "--admin anna 10.0.0.300, not a host",
        "--admin anna 10.0.0.1 --cluster-id 0, cluster",
        "--admin anna 10.0.0.1 --days 0, out of range",
        "--admin anna 10.0.0.1 --set threading.mode=INVOKER, threading.mode",
        "--admin anna 10.0.0.1 --set tick.ms=x, tick.ms"
    })
    void shouldWriteNothingWhenAnArgumentIsWrong(final String words, final String message) {
        assertThat(run("a", words)).startsWith("2 ").contains(message);

        assertThat(place).isEmptyDirectory();
    }

    @Slow
    @Test
    @OnlyOnLinux("quotes of the shell")
    void shouldQuoteThePathInItsAdvice() {
        assertThat(run("my keys", "--admin anna 10.0.0.1"))
                .contains("export BALSA_AT='" + place.resolve("my keys/user-anna/client.properties") + "'")
                .contains("export BALSA_TLS=\"$BALSA_AT\"");
    }

    @Test
    void shouldRefuseAFolderWithTheNodesOfAnotherCluster() throws IOException {
        Files.createDirectories(place.resolve("a/node-1"));

        assertThat(run("a", "--admin anna 10.0.0.1")).startsWith("2 ").contains("files of another cluster");
    }
}
