package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Thorough
final class ContentHashTest {
    private static final byte[] KEY = {1};
    private static final byte[] NEXT_KEY = {2};

    @TempDir
    private Path folder;

    @Test
    void shouldCoverAllBytesWhenAValueIsLongerThanAResponse() {
        final int hash = hash("first", 0, 0);

        assertThat(hash("equal", 0, 0)).isEqualTo(hash);
        assertThat(hash("other-end", 1, 0)).isNotEqualTo(hash);
        assertThat(hash("other-next", 0, 1)).isNotEqualTo(hash);
    }

    /** An answer omits a field that is 0, and etcd always sends a hash. */
    @Test
    void shouldNotBeZeroWhenTheStoreIsEmpty() {
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            assertThat(hashOf(client)).isNotZero();
        }
    }

    /** Returns the hash of a new store with two records: a long value that ends with a byte, and a value of one byte. */
    private int hash(final String name, final int lastByte, final int nextValue) {
        final byte[] half = new byte[1_000_000];
        try (GatewayNode node = GatewayNode.start(folder.resolve(name));
                ApiClient client = new ApiClient(node.port());
                KvClient store = KvClient.open(ClientConfig.of(node.node()))) {
            client.kv()
                    .put(PutRequest.newBuilder()
                            .setKey(ByteString.copyFrom(KEY))
                            .setValue(ByteString.copyFrom(half))
                            .build());
            half[half.length - 1] = (byte) lastByte;
            store.append(KEY, half);
            store.put(NEXT_KEY, new byte[] {(byte) nextValue});
            return hashOf(client);
        }
    }

    private static int hashOf(final ApiClient client) {
        return client.answers(MaintenanceGrpc.getHashKVMethod(), HashKVRequest.getDefaultInstance(), 60_000)
                .next()
                .getHash();
    }
}
