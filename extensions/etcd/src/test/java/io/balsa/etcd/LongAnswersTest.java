package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests answers that are larger than the heap. The node has a heap of 128 MiB, and ends if that is not enough. */
@Thorough
final class LongAnswersTest {
    private static final int KEYS = 20_000;
    private static final int VALUE_BYTES = 800;
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final RangeRequest LIST =
            RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();

    @TempDir
    private Path folder;

    private GatewayProcess node;
    private ApiClient client;

    @BeforeEach
    void start() throws IOException {
        node = new GatewayProcess(folder, "768m");
        client = new ApiClient(node.port());
        final Random random = new Random(1);
        final byte[] value = new byte[VALUE_BYTES];
        for (int first = 0; first < KEYS / 100; first++) {
            final TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int key = first; key < KEYS; key += KEYS / 100) {
                random.nextBytes(value);
                puts.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + key))
                        .setValue(ByteString.copyFrom(value));
            }
            client.kv().txn(puts.build());
        }
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    @Test
    void shouldRefuseOnlyAnAnswerThatDoesNotFitIntoDirectMemory() throws Exception {
        final TxnRequest.Builder lists = TxnRequest.newBuilder();
        for (int i = 0; i < 100; i++) {
            lists.addSuccessBuilder().setRequestRange(LIST);
        }
        assertThatThrownBy(() -> client.kv().txn(lists.build()))
                .hasMessage("RESOURCE_EXHAUSTED: etcdserver: too many requests");

        final String list = "{\"request_range\":{\"key\":\"AA==\",\"range_end\":\"AA==\"}}";
        final URLConnection json = URI.create("http://127.0.0.1:" + node.port() + "/v3/kv/txn")
                .toURL()
                .openConnection();
        json.setDoOutput(true);
        json.getOutputStream().write(("{\"success\":" + Collections.nCopies(7, list) + "}").getBytes(UTF_8));
        try (InputStream answer = json.getInputStream()) {
            assertThat(answer.transferTo(OutputStream.nullOutputStream()))
                    .isGreaterThan(7L * KEYS * VALUE_BYTES * 4 / 3);
        }
    }

    @Test
    void shouldSortLimitAndDeleteLongLists() {
        final List<KeyValue> all = client.kv().range(LIST).getKvsList();
        assertThat(all.size()).isEqualTo(KEYS);
        final Comparator<KeyValue> byValue =
                Comparator.comparing(KeyValue::getValue, ByteString.unsignedLexicographicalComparator());
        final RangeRequest.Builder values =
                LIST.toBuilder().setSortTarget(SortTarget.VALUE).setKeysOnly(true);
        final RangeRequest.Builder newest =
                LIST.toBuilder().setSortTarget(SortTarget.MOD).setSortOrder(SortOrder.DESCEND);

        for (final int limit : new int[] {0, 10, KEYS - 2, KEYS}) {
            final int count = limit == 0 ? KEYS : limit;
            check(
                    newest.setLimit(limit),
                    count,
                    all.stream().sorted(Comparator.comparingLong(each -> -each.getModRevision())));
            // Without a sort order, etcd sorts only the first keys.
            check(
                    values.setLimit(limit),
                    count,
                    all.stream()
                            .limit(count + 1)
                            .sorted(byValue)
                            .map(each -> each.toBuilder().clearValue().build()));
        }

        final DeleteRangeRequest delete = DeleteRangeRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setPrevKv(true)
                .build();
        assertThat(client.kv().deleteRange(delete).getPrevKvsList().equals(all)).isTrue();
    }

    private void check(final RangeRequest.Builder request, final int count, final Stream<KeyValue> expected) {
        final RangeResponse answer = client.kv().range(request.build());
        // A difference between such long lists is too long to print.
        assertThat(answer.getKvsList().equals(expected.limit(count).toList()))
                .as("%s", request)
                .isTrue();
        assertThat(answer.getMore()).isEqualTo(count < KEYS);
        assertThat(answer.getCount()).isEqualTo(KEYS);
    }
}
