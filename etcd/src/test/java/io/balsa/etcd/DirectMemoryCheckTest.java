package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.balsa.client.FreePorts;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

final class DirectMemoryCheckTest {
    @TempDir
    private Path folder;

    @EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
    @Test
    void shouldNameEnoughMemoryWhenThereIsTooLittleToStart() throws IOException, InterruptedException {
        final List<Integer> ports = FreePorts.find(GatewayProcess.FIRST_PORT, 3);
        final String members = "1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1);

        final GatewayProcess small = new GatewayProcess(folder, 1, members, ports.get(2), "128m");
        final String output = small.awaitStart();
        small.kill();

        assertThat(output)
                .contains("too little direct memory for clients of etcd")
                .endsWith("exit code 2");
        final Matcher advice = Pattern.compile("MaxDirectMemorySize=(\\d+m)").matcher(output);
        assertThat(advice.find()).isTrue();
        try (GatewayProcess node = new GatewayProcess(folder, 1, members, ports.get(2), advice.group(1))) {
            assertThat(node.awaitStart()).contains(" serves: ");
            final ByteString key = ByteString.copyFromUtf8("key");
            final ByteString value = ByteString.copyFrom(new byte[1_400_000]);
            try (ApiClient client = new ApiClient(node.port())) {
                client.kv()
                        .put(PutRequest.newBuilder().setKey(key).setValue(value).build());
                assertThat(client.kv()
                                .range(RangeRequest.newBuilder().setKey(key).build())
                                .getKvs(0)
                                .getValue())
                        .isEqualTo(value);
            }
        }
    }
}
