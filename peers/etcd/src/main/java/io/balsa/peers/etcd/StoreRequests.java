package io.balsa.peers.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.balsa.bench.peers.system.StoreLoad;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Builds the requests that a load sends to a key-value store. Threading: one thread. */
final class StoreRequests {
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
        return ByteString.copyFromUtf8("/bench/" + (FIRST_NUMBER + number));
    }

    /** Returns the first 8 bytes of a value. They are the tag that identifies the put request of this value. */
    static long tag(final ByteString value) {
        return value.asReadOnlyByteBuffer().getLong();
    }

    /** Returns the gRPC path of the method to which the messages from {@link #request} are sent. */
    String path() {
        return load.kind() == StoreLoad.Kind.RANGE ? "/etcdserverpb.KV/Range" : "/etcdserverpb.KV/Put";
    }

    int watchers() {
        return load.kind() == StoreLoad.Kind.WATCH ? load.count() : 0;
    }

    /** Returns the request that creates a watcher. Each key has exactly one watcher. */
    byte[] watch(final int watcher) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(key((int) ((long) watcher * load.keys() / watchers())))
                        .setRangeEnd(key((int) ((watcher + 1L) * load.keys() / watchers()))))
                .build()
                .toByteArray();
    }

    byte[] request(final long tag) {
        if (load.kind() != StoreLoad.Kind.RANGE) {
            return PutRequest.newBuilder()
                    .setKey(key(random.nextInt(load.keys())))
                    .setValue(ByteString.copyFrom(value.putLong(0, tag).array()))
                    .build()
                    .toByteArray();
        }
        final int first = random.nextInt(load.keys() - load.count() + 1);
        return RangeRequest.newBuilder()
                .setKey(key(first))
                .setRangeEnd(load.count() == 1 ? ByteString.EMPTY : key(first + load.count()))
                .build()
                .toByteArray();
    }

    /** Returns what is wrong with the answer to a request, or null. */
    @Nullable
    String check(final ByteBuffer answer) throws InvalidProtocolBufferException {
        if (load.kind() != StoreLoad.Kind.RANGE) {
            return null;
        }
        final int found = RangeResponse.parseFrom(answer).getKvsCount();
        return found == load.count()
                ? null
                : "a range request returned the wrong number of keys: keys=" + found + ", expected=" + load.count();
    }
}
