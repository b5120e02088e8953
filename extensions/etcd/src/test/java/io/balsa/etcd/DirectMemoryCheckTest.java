package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.balsa.rig.ChildFailure;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectMemoryCheckTest {
    @TempDir
    private Path folder;

    @Thorough
    @Test
    void shouldNameEnoughMemoryWhenThereIsTooLittleToStart() throws IOException, InterruptedException {
        final String output = catchThrowableOfType(ChildFailure.class, new GatewayProcess(folder, "128m")::awaitStart)
                .getMessage();

        assertThat(output).contains("too little direct memory for clients of etcd", "exit=2,");
        final Matcher advice = Pattern.compile("MaxDirectMemorySize=(\\d+m)").matcher(output);
        assertThat(advice.find()).isTrue();
        try (GatewayProcess node = new GatewayProcess(folder, advice.group(1))) {
            node.awaitStart();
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
