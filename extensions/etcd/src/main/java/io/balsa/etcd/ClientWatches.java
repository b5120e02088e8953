package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvChange;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvWatch;
import io.balsa.kv.KvWatchHub;
import io.balsa.kv.KvWatcher;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.node.RaftNode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The only source of changes for watches, locks and elections.
 *
 * <p>One hub reads each change once, for all clients. A change leaves this class only if the client may read it at that moment. Otherwise
 * the watch is paused, and the store is asked as the client. If the store refuses, the watch ends. If not, this node is only behind.
 *
 * <p>Threading: any thread; {@link #tick} is called by one thread.
 */
final class ClientWatches implements AutoCloseable {
    /** Maximum time between two checks for changes. It can be long, because the store wakes the hub at each new revision. */
    private static final long MAX_PAUSE_MS = 1000;
    /** Leaves room for other requests when many watches lose their rights, or many tokens need an extension. */
    static final int MAX_REQUESTS_PER_TICK = 1000;

    private static final Status NO_MEMBER = Status.UNAVAILABLE.withDescription(
            "balsa: this node is not a member of the cluster, so it gets no changes; use another endpoint");

    private final RaftNode node;
    private final KvStateMachine state;
    private final ClientAccess access;
    private final KvWatchHub hub;
    private final Set<Handle> open = ConcurrentHashMap.newKeySet();

    /** Receives the changes for a client. */
    interface Watcher extends KvWatcher {
        /** Called when the client may no longer get changes. The watch has ended. */
        void onRefused(Status status);
    }

    ClientWatches(final RaftNode node, final KvStateMachine state, final ClientAccess access) {
        this.node = node;
        this.state = state;
        this.access = access;
        hub = new KvWatchHub(
                query -> access.query(KvLogins.asThisProcess(query), ReadMode.LOCAL)
                        .join(),
                MAX_PAUSE_MS);
        state.listen(revision -> hub.wake());
    }

    /** Asks the store whether a client may watch a range. The result fails with any other answer than yes. */
    static CompletionStage<?> check(final StoreAccess client, final KvRange range) {
        return client.query(KvChanges.toQuery(range, Long.MAX_VALUE, 0, false), ReadMode.LOCAL)
                .thenApply(KvResponses::revision);
    }

    /** Returns whether this node has not applied a revision yet. Its watches get no later change until then. */
    boolean isBehind(final long revision) {
        return state.revision() < revision;
    }

    /** Starts a watch after a revision that the client has read. The changes contain no previous records. */
    Handle watchAfter(final @Nullable String token, final KvRange range, final long revision, final Watcher watcher) {
        return watch(token, range, revision + 1, false, false, watcher);
    }

    /**
     * Starts a watch, see {@link KvWatchHub#watch}.
     *
     * @param isUncompacted see {@link KvWatchHub#watchUncompacted}
     */
    Handle watch(
            final @Nullable String token,
            final KvRange range,
            final long fromRevision,
            final boolean withPrevious,
            final boolean isUncompacted,
            final Watcher watcher) {
        final Gate gate = new Gate(token, range, watcher);
        final Handle handle = new Handle(
                gate,
                isUncompacted
                        ? hub.watchUncompacted(range, fromRevision, withPrevious, gate)
                        : hub.watch(range, fromRevision, withPrevious, gate));
        open.add(handle);
        return handle;
    }

    /** Called once a second. Checks all watches, also those without changes, and keeps their tokens alive. */
    void tick() {
        final boolean isMember =
                node.status().membership().contains(node.config().nodeId());
        final boolean isQuarantined = RebuiltState.isQuarantined(node.status());
        int requests = 0;
        for (final Handle handle : open) {
            if (!isMember || isQuarantined) {
                handle.refuse(isMember ? RebuiltState.QUARANTINED : NO_MEMBER);
            } else if (handle.gate.isAllowed()) {
                handle.resumeIfHeld();
                if (requests < MAX_REQUESTS_PER_TICK && handle.extendToken()) {
                    requests++;
                }
            } else if (requests++ < MAX_REQUESTS_PER_TICK) {
                handle.askStore();
            }
        }
    }

    @Override
    public void close() {
        hub.close();
    }

    /** A running watch, see {@link KvWatch}. The owner must close it, also after a compaction. */
    final class Handle {
        private final Gate gate;
        private final KvWatch watch;

        private Handle(final Gate gate, final KvWatch watch) {
            this.gate = gate;
            this.watch = watch;
        }

        long revision() {
            return watch.revision();
        }

        void resume() {
            watch.resume();
        }

        void close() {
            open.remove(this);
            watch.close();
        }

        private boolean extendToken() {
            return gate.tokenBytes != null && access.keepAlive(gate.tokenBytes);
        }

        private void resumeIfHeld() {
            if (gate.isHolding) {
                gate.isHolding = false;
                resume();
            }
        }

        private void askStore() {
            check(access.as(gate.token), gate.range).whenComplete((revision, failure) -> {
                if (failure != null) {
                    refuse(EtcdError.statusOf(failure));
                }
            });
        }

        private void refuse(final Status status) {
            if (open.remove(this)) {
                watch.close();
                gate.watcher.onRefused(status);
            }
        }
    }

    /** Stands between the hub and a watcher. */
    private final class Gate implements KvWatcher {
        private final @Nullable String token;
        private final byte @Nullable [] tokenBytes;
        private final KvRange range;
        private final Watcher watcher;
        /** Whether this gate has paused the watch. */
        private volatile boolean isHolding;

        Gate(final @Nullable String token, final KvRange range, final Watcher watcher) {
            this.token = token;
            tokenBytes = token == null ? null : Tokens.parse(token);
            this.range = range;
            this.watcher = watcher;
        }

        boolean isAllowed() {
            return state.callers().mayRead(tokenBytes == null ? null : access.tokenFor(tokenBytes), range);
        }

        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            // The hub reads from the leader if this node cannot answer. The rights must not be older than the changes.
            if (revision <= state.revision() && isAllowed()) {
                return watcher.onChanges(changes, revision);
            }
            isHolding = true;
            return false;
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            watcher.onCompacted(oldestRevision);
        }

        @Override
        public void onFailed(final Throwable thrown) {
            watcher.onRefused(EtcdError.statusOf(thrown));
        }

        @Override
        public boolean isReady() {
            return watcher.isReady();
        }
    }
}
