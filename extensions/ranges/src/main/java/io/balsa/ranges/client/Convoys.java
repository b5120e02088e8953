package io.balsa.ranges.client;

import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.ranges.client.Committer.Setback;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Commits the ready attempts of a client together. A <em>convoy</em> has one lock and one commit, and each member gets its own version. No
 * member has read what an earlier one changes, so the convoy equals its members one after the other. Its reads are checked at the oldest
 * version of a member.
 *
 * <p>Attempts gather while earlier ones commit, so a single attempt never waits. A convoy that fails blames no member. Those that may be the
 * cause commit <em>alone</em>, and the others join the next convoy. No function runs again because of its neighbours.
 *
 * <p>Threading: any thread.
 */
final class Convoys {
    /** More bytes would only wait in the queues of requests, until they time out. */
    private static final long MAX_FLYING_BYTES = 2 << 20;

    private static final long MAX_CONVOY_BYTES = 128 << 10;

    /** While this many attempts are in young convoys, further ones gather. */
    private static final int GATHER_FROM = 2;

    /** A convoy that waits this long for a range breaks up, so that the members without that range can commit. */
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(300);

    /** A range refuses more than 64 locks with clears, and their functions would run again. This leaves room for other clients. */
    private static final int MAX_FLYING_CLEARERS = 16;

    private static final int MOST_DELAYS = 2;
    private static final int REMEMBERED_COMMITS = 16;

    private record Landed(Footprint footprint, long version) {}

    private static final class Lane {
        final Deque<Ready> gathered = new ArrayDeque<>();
        final Deque<Ready> alone = new ArrayDeque<>();
        final Deque<Ready> waitingClearers = new ArrayDeque<>();
        long gatheredBytes;
        long flyingBytes;
        int youngMembers;

        void queue(final Ready ready, final boolean goesAlone) {
            if (goesAlone || ready.delays > MOST_DELAYS || ready.bytes > MAX_CONVOY_BYTES) {
                alone.add(ready);
            } else {
                gathered.add(ready);
                gatheredBytes += ready.bytes;
            }
        }
    }

    private final StoreClient client;
    private final Drain drain = new Drain(this::departNext);
    private final Lane usual = new Lane();

    /** For the attempts that use silent keys. They neither hold up the others, nor flood the range with locks when it answers again. */
    private final Lane stalled = new Lane();

    private final Set<Convoy> flying = new LinkedHashSet<>();

    /** The last commits. An attempt that they have overtaken would make its whole convoy fail. */
    private final Deque<Landed> landed = new ArrayDeque<>();

    /** The keys of prepares that have stalled. */
    private final List<Span> silent = new ArrayList<>();

    /** Gets the id and the members of each convoy that departs, for a simulation. */
    BiConsumer<Id, List<Ready>> observer = (id, members) -> {};

    Convoys(final StoreClient client) {
        this.client = client;
    }

    /** @param isContended whether the call has met a conflict. It would probably spoil a convoy */
    void commit(final Ready ready, final boolean isContended) {
        synchronized (this) {
            queue(
                    ready,
                    isContended
                            || !ready.footprint().clears().isEmpty()
                            || client.register.storeId() == Format.NO_STORE);
        }
        drain.run();
    }

    private void queue(final Ready ready, final boolean goesAlone) {
        (isSilent(ready) ? stalled : usual).queue(ready, goesAlone);
    }

    private boolean departNext() {
        final List<Runnable> next = new ArrayList<>();
        synchronized (this) {
            departFrom(usual, next);
            departFrom(stalled, next);
        }
        next.forEach(Runnable::run);
        return !next.isEmpty();
    }

    private void departFrom(final Lane lane, final List<Runnable> next) {
        if (lane.flyingBytes >= MAX_FLYING_BYTES) {
            return;
        }
        if (lane.alone.isEmpty()
                && !lane.gathered.isEmpty()
                && (lane.youngMembers < GATHER_FROM || lane.gatheredBytes >= MAX_CONVOY_BYTES)) {
            board(lane, next);
        }
        final Ready ready = !lane.waitingClearers.isEmpty() && hasRoomForClearer(lane)
                ? lane.waitingClearers.poll()
                : lane.alone.poll();
        if (ready != null && lane.equals(usual) && isSilent(ready)) {
            stalled.alone.add(ready);
            next.add(() -> {});
        } else if (ready != null && !ready.footprint().clears().isEmpty() && !hasRoomForClearer(lane)) {
            lane.waitingClearers.add(ready);
            next.add(() -> {});
        } else if (ready != null) {
            next.add(new Convoy(lane, List.of(ready), ready.footprint(), false)::depart);
        }
    }

    private boolean hasRoomForClearer(final Lane lane) {
        final long count = flying.stream()
                .filter(convoy -> convoy.lane.equals(lane)
                        && !convoy.lock.footprint().clears().isEmpty())
                .count();
        return count < MAX_FLYING_CLEARERS;
    }

    private void board(final Lane lane, final List<Runnable> next) {
        final List<Ready> candidates = new ArrayList<>(lane.gathered.size());
        long version = Long.MAX_VALUE;
        for (final Ready ready : lane.gathered) {
            final Key overtaken = changedSince(ready.readVersion(), ready);
            if (overtaken != null || ready.call.isStopped()) {
                next.add(() -> ready.outcome.complete(
                        overtaken != null ? Setback.on(overtaken, 0) : Setback.of("it was stopped")));
            } else if (lane.equals(usual) && isSilent(ready)) {
                stalled.queue(ready, false);
            } else {
                candidates.add(ready);
                version = Math.min(version, ready.readVersion());
            }
        }
        lane.gathered.clear();
        lane.gatheredBytes = 0;
        final List<Ready> members = new ArrayList<>();
        final Footprint all = Footprint.empty();
        long bytes = 0;
        for (final Ready ready : candidates) {
            if (bytes + ready.bytes > MAX_CONVOY_BYTES) {
                lane.queue(ready, false);
            } else if (all.changeReadBy(ready.footprint()) != null
                    || changedSince(version, ready) != null
                    || meetsFlying(ready)) {
                ready.delays++;
                lane.queue(ready, false);
            } else {
                members.add(ready);
                all.append(ready.footprint());
                bytes += ready.bytes;
            }
        }
        if (!members.isEmpty()) {
            next.add(new Convoy(lane, members, all, true)::depart);
        }
    }

    /** Returns a key that the attempt has read, and that this client has changed after a version. Returns null if it knows of none. */
    private @Nullable Key changedSince(final long version, final Ready ready) {
        for (final Landed commit : landed) {
            final Key key = commit.version > version ? commit.footprint.changeReadBy(ready.footprint()) : null;
            if (key != null) {
                return key;
            }
        }
        return null;
    }

    private boolean meetsFlying(final Ready ready) {
        for (final Convoy convoy : flying) {
            if (ready.footprint().conflictWith(convoy.lock.footprint(), true) != null) {
                return true;
            }
        }
        return false;
    }

    private boolean isSilent(final Ready ready) {
        for (final Span span : silent) {
            if (ready.footprint().firstFrom(span.from()).isBelow(span.until())) {
                return true;
            }
        }
        return false;
    }

    /** Created under the monitor of the {@link Convoys}. */
    private final class Convoy {
        private final List<Ready> members;
        private final Lock lock;
        private final Committer committer;
        private final long bytes;
        private final long startNs = client.groups.nanoTime();
        private Lane lane;
        private boolean isYoung;
        private boolean hasStalled;

        Convoy(final Lane lane, final List<Ready> members, final Footprint footprint, final boolean isYoung) {
            this.lane = lane;
            this.members = members;
            this.isYoung = isYoung;
            final Lock first = members.get(0).lock;
            long version = Math.max(first.id().version(), client.register.newestVersion());
            Id call = first.call();
            long sum = 0;
            for (final Ready member : members) {
                version = Math.min(version, member.readVersion());
                call = call.compareTo(member.lock.call()) < 0 ? member.lock.call() : call;
                sum += member.bytes;
            }
            // A claim is named after the id of its attempt.
            lock = first.claimMs() > 0 ? first : new Lock(new Id(version, client.groups.random()), call, 0, footprint);
            committer = new Committer(client, lock, members.size(), members.get(0).wanted, this::waitsOn);
            bytes = sum;
            flying.add(this);
            lane.flyingBytes += bytes;
            lane.youngMembers += isYoung ? members.size() : 0;
        }

        void depart() {
            observer.accept(lock.id(), members);
            final Alarms.Alarm alarm = client.alarms.every(Alarms.TICK_NS, this::onSlow);
            Futures.ignore(committer
                    .commit(
                            groupId -> members.get(0).call.onPrepare(groupId, lock),
                            () -> members.stream()
                                    .allMatch(member -> member.call.tryBeginCommit(member.attempt.lateUse())))
                    .whenComplete((setback, error) -> {
                        alarm.cancel();
                        land(setback, error);
                    }));
        }

        /**
         * Ends the members that wait no longer for an unknown outcome. Returns whether others are left. These may wait for a day, so their bytes
         * stop counting: other calls must get their turn, and their own errors.
         */
        private boolean waitsOn(final IndeterminateOutcomeException unknown) {
            synchronized (Convoys.this) {
                stopFlying();
            }
            for (final Ready member : members) {
                member.call.releaseAdmission();
                if (!member.call.hasTimeLeft()) {
                    member.outcome.completeExceptionally(unknown);
                }
            }
            drain.run();
            return members.stream().anyMatch(member -> !member.outcome.isDone());
        }

        private void stopFlying() {
            age();
            if (flying.remove(this)) {
                lane.flyingBytes -= bytes;
            }
        }

        private void age() {
            lane.youngMembers -= isYoung ? members.size() : 0;
            isYoung = false;
        }

        private void onSlow() {
            final boolean stalls = !hasStalled && client.groups.nanoTime() - startNs >= STALL_NS;
            final boolean breaksUp;
            synchronized (Convoys.this) {
                age();
                breaksUp = stalls && members.size() > 1 && lane.equals(usual);
                if (stalls && flying.contains(this)) {
                    hasStalled = true;
                    lane.flyingBytes -= bytes;
                    lane = stalled;
                    lane.flyingBytes += bytes;
                    committer.forSilentParts((keys, reply) -> {
                        silent.add(keys);
                        Futures.ignore(reply.whenComplete((answer, error) -> onAnswered(keys)));
                    });
                }
            }
            if (breaksUp) {
                committer.giveUp();
            }
            drain.run();
        }

        private void onAnswered(final Span keys) {
            synchronized (Convoys.this) {
                silent.remove(keys);
            }
        }

        private void land(final @Nullable Setback setback, final @Nullable Throwable error) {
            final boolean isCommitted = setback == null && error == null;
            final boolean isFinal =
                    isCommitted || members.size() == 1 || (error != null && committer.hasAskedRegister());
            if (!isCommitted && !(error != null && Futures.causeOf(error) instanceof IndeterminateOutcomeException)) {
                members.forEach(member -> member.call.onCommitFailed());
            }
            synchronized (Convoys.this) {
                stopFlying();
                if (isCommitted) {
                    remember();
                } else if (!isFinal) {
                    final Key key = setback == null ? null : setback.key();
                    // A caller that has got an unknown outcome may already have read its keys, and repeated the call.
                    for (final Ready member : members.stream()
                            .filter(each -> !each.outcome.isDone())
                            .toList()) {
                        member.delays++;
                        queue(
                                member,
                                error != null
                                        || (key != null
                                                && member.footprint()
                                                        .firstFrom(key)
                                                        .equals(key)));
                    }
                }
            }
            // The next convoy is on its way while the callers of this one continue.
            drain.run();
            for (int i = 0; isFinal && i < members.size(); i++) {
                final Ready member = members.get(i);
                if (isCommitted) {
                    member.attempt.onCommitted(committer.version() - (members.size() - 1 - i));
                }
                if (error == null) {
                    member.outcome.complete(setback);
                } else {
                    member.outcome.completeExceptionally(error);
                }
            }
        }

        private void remember() {
            if (bytes <= MAX_CONVOY_BYTES) {
                landed.add(new Landed(lock.footprint(), committer.version()));
            }
            if (landed.size() > REMEMBERED_COMMITS) {
                landed.remove();
            }
        }
    }
}
