package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.kv.KvServer;
import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.etcd.jetcd.api.PutRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a node as a service manager does. */
@Slow
class ServerStartTest {
    private static final String VALUE = "a value that is easy to find in the log";

    private final int port = Ports.free();

    @TempDir
    private Path folder;

    @Test
    void shouldLoadOnlyWhatItNeedsAndStillFindDamage() throws IOException {
        Files.write(
                folder.resolve("node.properties"),
                List.of(
                        "cluster.id=1",
                        "node.id=1",
                        "members=1=127.0.0.1:" + Ports.free() + ":" + Ports.free(),
                        "segment.bytes=4m"));
        try (Child node = start("first.log", "-Xlog:class+load:file=" + folder.resolve("classes"));
                ApiClient client = new ApiClient(port)) {
            node.awaitLine("node 1 serves: ", Spin.LIMIT);
            assertThat(loadedClasses()).doesNotContain(MessageType.class.getName());

            final ByteString value = ByteString.copyFromUtf8(VALUE);
            client.kv().put(PutRequest.newBuilder().setKey(value).build());

            assertThat(loadedClasses())
                    .contains(MessageType.class.getName())
                    .doesNotContain("jdk.jfr.internal.MetadataRepository");
        }
        final Path segment = folder.resolve("data/log/0000000001.log");
        final byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, ISO_8859_1).indexOf(VALUE)] ^= 1;
        Files.write(segment, bytes);

        try (Child node = start("second.log")) {
            assertThat(node.awaitExit(Spin.LIMIT)).isEqualTo(2);
        }
        assertThat(Files.readAllLines(folder.resolve("second.log")))
                .singleElement()
                .asString()
                .startsWith("KvServer: ")
                .contains("0000000001.log", "checksum");
    }

    private Child start(final String log, final String... flags) throws IOException {
        final JavaProgram program = JavaProgram.of(
                KvServer.class,
                "--config",
                folder.resolve("node.properties").toString(),
                "--set",
                "data.dir=" + folder.resolve("data"),
                "--set",
                "etcd.port=" + port);
        return Child.listenTo(program.lightCommand(flags), folder.resolve(log), line -> false);
    }

    private List<String> loadedClasses() throws IOException {
        return Files.readAllLines(folder.resolve("classes")).stream()
                .map(line -> line.replaceAll("^\\[.*?\\] | source: .*", ""))
                .toList();
    }
}
