package io.balsa.peers.etcd;

import com.google.protobuf.ByteString;
import io.balsa.bench.peers.system.StoreLoad;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** Builds the requests that a load sends to a key-value store. Threading: one thread. */
final class StoreRequests {
    static final String PREFIX = "/bench/";

    /** Offset that is added to the number of each key, so that all keys have the same number of digits. */
    private static final int FIRST_NUMBER = 100_000_000;

    private final StoreLoad load;
    private final ByteBuffer value;
    private final SplittableRandom random = new SplittableRandom(1);

    StoreRequests(final StoreLoad load, final int valueBytes) {
        this.load = load;
        value = ByteBuffer.allocate(valueBytes);
    }

    /** Returns the key with the given number. The keys sort in the order of their numbers. */
    static ByteString key(final int number) {
        return ByteString.copyFromUtf8(PREFIX + (FIRST_NUMBER + number));
    }

    /** Returns the first 8 bytes of a value. They are the tag that identifies the put request of this value. */
    static long tag(final ByteString value) {
        return value.asReadOnlyByteBuffer().getLong();
    }

    /** Returns the requests that create the watchers of a load. If it has watchers, each key has exactly one. */
    static List<byte[]> watches(final StoreLoad load) {
        final boolean isKubernetes = load.kind() == StoreLoad.Kind.KUBERNETES;
        final int watchers = isKubernetes || load.kind() == StoreLoad.Kind.WATCH ? load.count() : 0;
        return LongStream.range(0, watchers)
                .mapToObj(watcher -> WatchCreateRequest.newBuilder()
                        .setKey(key((int) (watcher * load.keys() / watchers)))
                        .setRangeEnd(key((int) ((watcher + 1) * load.keys() / watchers)))
                        .setPrevKv(isKubernetes))
                .map(create -> WatchRequest.newBuilder()
                        .setCreateRequest(create)
                        .build()
                        .toByteArray())
                .toList();
    }

    StoreCall next(final long tag) {
        if (load.kind() == StoreLoad.Kind.RANGE) {
            return range(random.nextInt(load.keys() - load.count() + 1), load.count());
        }
        final PutRequest put = PutRequest.newBuilder()
                .setKey(key(random.nextInt(load.keys())))
                .setValue(ByteString.copyFrom(value.putLong(0, tag).array()))
                .build();
        return new StoreCall("KV/Put", put, load.kind() == StoreLoad.Kind.WATCH, StoreCall.IGNORED);
    }

    static StoreCall range(final int first, final int count) {
        final RangeRequest request = RangeRequest.newBuilder()
                .setKey(key(first))
                .setRangeEnd(count == 1 ? ByteString.EMPTY : key(first + count))
                .build();
        return new StoreCall("KV/Range", request, false, answer -> {
            parseRange(answer, count);
            return null;
        });
    }

    static RangeResponse parseRange(final ByteBuffer answer, final int keys) throws IOException {
        final RangeResponse response = RangeResponse.parseFrom(answer);
        if (response.getKvsCount() != keys) {
            throw new IOException("a range request returned the wrong number of keys: keys=" + response.getKvsCount()
                    + ", expected=" + keys);
        }
        return response;
    }
}
