package io.balsa.faults.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.balsa.simulation.SimViolation.require;

import com.google.protobuf.ByteString;
import io.balsa.faults.hard.Judge;
import io.balsa.faults.hard.Outcome;
import io.balsa.faults.run.Site;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/**
 * What the clients do while nodes fail. Each call goes to a random node. A call without an answer throws its status, and is not in the history.
 *
 * <p>Threading: any thread.
 */
final class EtcdWork {
    /** The timeout of a call under hard conditions: that of Balsa's own client. */
    static final int HARD_TIMEOUT_MS = 10_000;

    private static final int ACCOUNTS = 4;
    private static final int TTL_S = 2;
    private static final int CALL_TIMEOUT_MS = 1500;
    private static final int MOST_LATER_EVENTS = 1_000;
    private static final ByteString LAST = copyFromUtf8("~");
    private static final String LOCK = "lock/";
    private static final ByteString END = ByteString.copyFrom(new byte[1]);

    private final List<ManagedChannel> nodes;
    private final EtcdHistory history;
    private final Judge judge;
    private final int timeoutMs;
    private final AtomicInteger numbers = new AtomicInteger();
    private final AtomicInteger lockedWrites = new AtomicInteger();

    EtcdWork(final List<ManagedChannel> nodes, final EtcdHistory history, final Site site) {
        judge = site.judge();
        timeoutMs = site.isHard() ? HARD_TIMEOUT_MS : CALL_TIMEOUT_MS;
        this.nodes = nodes;
        this.history = history;
    }

    /** Returns the number of writes that have needed the lock. */
    int lockedWrites() {
        return lockedWrites.get();
    }

    /** Reads the accounts, and changes two of them together unless the first one has changed meanwhile. */
    void transact() {
        final int first = ThreadLocalRandom.current().nextInt(ACCOUNTS);
        final String one = "account/" + first;
        final String other = "account/" + (first + 1) % ACCOUNTS;
        final long seen = read("account/").stream()
                .filter(found -> found.getKey().toStringUtf8().equals(one))
                .mapToLong(KeyValue::getModRevision)
                .sum();
        final String value = "value-" + numbers.incrementAndGet();
        final long startNs = System.nanoTime();
        final TxnResponse answer =
                call(KVGrpc.getTxnMethod(), putIf(one, Compare.CompareResult.EQUAL, seen, value, one, other));
        final long revision = answer.getHeader().getRevision();
        history.add("transfer of " + value, startNs, revision, answer.getSucceeded(), (before, after) -> {
            if (answer.getSucceeded()) {
                return before.modRevision(one) == seen
                        && after.value(one).equals(value)
                        && after.value(other).equals(value)
                        && after.modRevision(other) == revision;
            }
            return after.modRevision(one) != seen;
        });
    }

    /** Puts a key with a lease, renews the lease once between other work, and lets it end. */
    void lease() {
        final String key = "lease/" + numbers.incrementAndGet();
        final long startNs = System.nanoTime();
        final long id = grant();
        call(
                KVGrpc.getPutMethod(),
                PutRequest.newBuilder().setKey(copyFromUtf8(key)).setLease(id).build());
        history.onPromise(key, startNs + TimeUnit.SECONDS.toNanos(TTL_S));
        for (int i = 0; i < 10; i++) {
            transact();
        }
        final long renewedNs = System.nanoTime();
        final long ttlS = call(
                        LeaseGrpc.getLeaseKeepAliveMethod(),
                        LeaseKeepAliveRequest.newBuilder().setID(id).build())
                .getTTL();
        if (ttlS > 0) {
            history.onPromise(key, renewedNs + TimeUnit.SECONDS.toNanos(ttlS));
        }
    }

    /** Takes the lock, writes if its key still exists, and releases it. */
    void lock() {
        final LockRequest request = LockRequest.newBuilder()
                .setName(copyFromUtf8("lock"))
                .setLease(grant())
                .build();
        final String key = call(LockGrpc.getLockMethod(), request).getKey().toStringUtf8();
        final String value = "value-" + numbers.incrementAndGet();
        final long startNs = System.nanoTime();
        final TxnResponse answer =
                call(KVGrpc.getTxnMethod(), putIf(key, Compare.CompareResult.GREATER, 0, value, "guarded"));
        history.add(
                "write under the lock " + key,
                startNs,
                answer.getHeader().getRevision(),
                answer.getSucceeded(),
                (before, after) -> answer.getSucceeded()
                        ? before.holder(LOCK).equals(key)
                                && after.value("guarded").equals(value)
                        : after.modRevision(key) == 0);
        lockedWrites.addAndGet(answer.getSucceeded() ? 1 : 0);
        call(
                LockGrpc.getUnlockMethod(),
                UnlockRequest.newBuilder().setKey(copyFromUtf8(key)).build());
    }

    /**
     * Watches all keys on one node for a while, after the events that the watcher has. Ends with an exception.
     *
     * @param progress gets the revision of each event
     */
    void watch(final List<Event> events, final LongConsumer progress) {
        final long from =
                events.isEmpty() ? 1 : events.get(events.size() - 1).getKv().getModRevision() + 1;
        final WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(END)
                        .setRangeEnd(END)
                        .setStartRevision(from))
                .build();
        for (final Iterator<WatchResponse> answers = answers(WatchGrpc.getWatchMethod(), request);
                answers.hasNext(); ) {
            final WatchResponse answer = answers.next();
            require(answer.getCompactRevision() == 0, "coverage", "a watcher is behind the history: revision=%d", from);
            final List<Event> received = answer.getEventsList();
            received.stream()
                    .filter(event -> event.getType() == Event.EventType.DELETE)
                    .forEach(event -> history.onDelete(event.getKv().getKey().toStringUtf8()));
            for (final Event event : received) {
                events.add(withoutGreedyValue(event));
                progress.accept(event.getKv().getModRevision());
            }
        }
    }

    /** The values of greedy clients would fill the memory of the run. */
    private static Event withoutGreedyValue(final Event event) {
        return event.getKv().getKey().startsWith(GreedyChannel.PREFIX)
                ? event.toBuilder()
                        .setKv(event.getKv().toBuilder().clearValue())
                        .build()
                : event;
    }

    /** Discards the history before a revision, unless a call without an answer has already done so. */
    void compact(final long revision) {
        try {
            call(
                    KVGrpc.getCompactMethod(),
                    CompactionRequest.newBuilder().setRevision(revision).build());
        } catch (final StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
                throw e;
            }
        }
    }

    /** Puts a key that tells the watchers that no further event matters. */
    void putLast() {
        call(KVGrpc.getPutMethod(), PutRequest.newBuilder().setKey(LAST).build());
    }

    /** Returns the position of the event of {@link #putLast}, or -1. It is among the latest events. */
    static int indexOfLast(final List<Event> events) {
        for (int i = events.size() - 1; i >= Math.max(0, events.size() - MOST_LATER_EVENTS); i--) {
            if (events.get(i).getKv().getKey().equals(LAST)) {
                return i;
            }
        }
        return -1;
    }

    private List<KeyValue> read(final String prefix) {
        final long startNs = System.nanoTime();
        final RangeResponse answer = call(
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder()
                        .setKey(copyFromUtf8(prefix))
                        .setRangeEnd(copyFromUtf8(prefix + "~"))
                        .build());
        history.add(
                "read",
                startNs,
                answer.getHeader().getRevision(),
                false,
                (before, after) -> answer.getKvsList().equals(after.under(prefix)));
        return answer.getKvsList();
    }

    private long grant() {
        return call(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder().setTTL(TTL_S).build())
                .getID();
    }

    private static TxnRequest putIf(
            final String compared,
            final Compare.CompareResult relation,
            final long modRevision,
            final String value,
            final String... keys) {
        final TxnRequest.Builder request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(copyFromUtf8(compared))
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(relation)
                        .setModRevision(modRevision));
        for (final String key : keys) {
            request.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(
                            PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value))));
        }
        return request.build();
    }

    private <Q, A> A call(final MethodDescriptor<Q, A> method, final Q request) {
        final long beginNs = System.nanoTime();
        try {
            final Iterator<A> answers = answers(method, request);
            final A answer = Objects.requireNonNull(answers.next());
            require(!answers.hasNext(), "one answer", "a call has several: %s", method.getBareMethodName());
            judge.onCall(beginNs, System.nanoTime(), Outcome.ANSWERED, "");
            return answer;
        } catch (final StatusRuntimeException e) {
            judge.onCall(beginNs, System.nanoTime(), outcomeOf(e), method.getBareMethodName() + ": " + e.getMessage());
            throw e;
        }
    }

    /** It is an answer that a lease has ended, or that a revision is already compacted. */
    static Outcome outcomeOf(final Throwable error) {
        return switch (Status.fromThrowable(error).getCode()) {
            case NOT_FOUND, OUT_OF_RANGE -> Outcome.ANSWERED;
            case RESOURCE_EXHAUSTED -> Outcome.REFUSED;
            default -> Outcome.FAILED;
        };
    }

    /** Fails at once if the node cannot be reached. */
    private <Q, A> Iterator<A> answers(final MethodDescriptor<Q, A> method, final Q request) {
        final ManagedChannel node = nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
        node.resetConnectBackoff();
        return ClientCalls.blockingServerStreamingCall(
                node, method, CallOptions.DEFAULT.withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS), request);
    }
}
