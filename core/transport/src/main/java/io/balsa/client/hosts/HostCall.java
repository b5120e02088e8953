package io.balsa.client.hosts;

import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.CallFrame.Operation;
import java.util.Collections;
import java.util.List;

/** A request to a host itself, from a client or from another host. It travels as a {@link CallFrame}. Every call is safe to repeat. */
public sealed interface HostCall {

    CallFrame frame();

    default Operation operation() {
        return frame().operation();
    }

    /** Returns the group of the call, or the first of its groups. */
    default int groupId() {
        return frame().groupId();
    }

    default byte[] encode() {
        return frame().encode();
    }

    /** @throws IllegalArgumentException if the bytes are not a call that this release knows */
    static HostCall decode(final byte[] bytes) {
        return of(CallFrame.decode(bytes));
    }

    /** @throws IllegalArgumentException if this release no longer has the call */
    static HostCall of(final CallFrame frame) {
        return switch (frame.operation()) {
            case LIST -> new ListReplicas(frame.groupId(), frame.count());
            case CREATE -> new Create(frame.groupId(), frame.count(), frame.ids());
            case JOIN ->
                new Join(
                        frame.groupId(),
                        frame.count(),
                        frame.ids(),
                        frame.values().isEmpty() ? 0 : frame.values().getFirst(),
                        frame.index(),
                        frame.fromId());
            case REMOVE ->
                frame.values().isEmpty()
                        ? new Remove(frame.groupId(), frame.count())
                        : new End(frame.groupId(), frame.values());
            case DISCARD -> new Discard(frame.groupId(), frame.ids());
            case LEAD -> new Lead(frame.groupId(), frame.fromId(), frame.toId());
            case REPLACE -> new Replace(frame.groupId(), frame.fromId(), frame.toId(), frame.ids());
            case MARK -> new Mark(PlacementMarks.of(frame.values()), frame.index());
            case STANDING -> new AskStanding(frame.groupId());
            case HOSTS -> throw new IllegalArgumentException("the client is too old: operation=HOSTS; upgrade it");
            case INVENTORY ->
                new ReadRows(frame.groupId(), frame.toId(), frame.fromId(), frame.index(), frame.values());
            case RECORD -> new MergeRows(frame.fromId(), frame.values());
            case GONE -> new ListGone();
            case LED_GROUPS -> new ListLed(frame.groupId());
            case INIT -> new Init(frame.count() != 0);
            case CLAIM ->
                new Claim(frame.values().stream().map(Claim.Id::decode).toList());
            case ENDED -> new Ended(frame.groupId(), frame.index());
        };
    }

    /** Reports the host, and its next {@code count} replicas. */
    record ListReplicas(int groupId, int count) implements HostCall {
        /** A host of 1f54746 sends all details only if {@code toId} is 1. */
        @Override
        public CallFrame frame() {
            return new CallFrame(Operation.LIST, groupId, count, 0, 1, 0, List.of(), List.of());
        }
    }

    /** Creates replicas of new groups with consecutive ids. */
    record Create(int groupId, int count, List<Integer> voterIds) implements HostCall {
        @Override
        public CallFrame frame() {
            return CallFrame.of(Operation.CREATE, groupId, count, voterIds);
        }
    }

    /**
     * Creates empty replicas of groups with consecutive ids.
     *
     * @param origin number of the origin of the group's log, 0 if unknown
     * @param moveBytes for a move, the size of the group, and otherwise 0. The host refuses a move unless the group fits
     */
    record Join(int groupId, int count, List<Integer> firstMemberIds, long origin, long moveBytes, int moveHeapKib)
            implements HostCall {
        /** Returns the call that joins the group of a replica. */
        public static Join of(final ReplicaReport other) {
            return new Join(other.groupId(), 1, other.firstMembers(), other.logOrigin(), 0, 0);
        }

        static Join forMove(final ReplicaReport other) {
            final int heapKib = Math.clamp(other.heapBytes() >> 10, 0, Integer.MAX_VALUE);
            return new Join(
                    other.groupId(),
                    1,
                    other.firstMembers(),
                    other.logOrigin(),
                    Math.max(1, other.sizeBytes()),
                    heapKib);
        }

        public boolean isForMove() {
            return moveBytes > 0;
        }

        @Override
        public CallFrame frame() {
            final List<Long> origins = Collections.nCopies(count, origin);
            return new CallFrame(Operation.JOIN, groupId, count, moveHeapKib, 0, moveBytes, firstMemberIds, origins);
        }
    }

    /** Deletes the host's replicas of groups with consecutive ids. */
    record Remove(int groupId, int count) implements HostCall {
        @Override
        public CallFrame frame() {
            return CallFrame.of(Operation.REMOVE, groupId, count, List.of());
        }
    }

    /**
     * Ends groups with consecutive ids: no host may have them again.
     *
     * @param origins for each group, the number of the origin of its log, or 0
     */
    record End(int groupId, List<Long> origins) implements HostCall {
        @Override
        public CallFrame frame() {
            return new CallFrame(Operation.REMOVE, groupId, origins.size(), 0, 0, 0, List.of(), origins);
        }
    }

    /** Reports the end of the log with an origin, 0 if it had none. The answer comes when the replica is deleted. Only between hosts. */
    record Ended(int groupId, long origin) implements HostCall {
        @Override
        public CallFrame frame() {
            return new CallFrame(Operation.ENDED, groupId, 1, 0, 0, origin, List.of(), List.of());
        }
    }

    /** Claims ids for new groups, and reports what the host knows about them. Only between hosts. */
    record Claim(List<Id> ids) implements HostCall {
        /** @param digest of the first members */
        public record Id(int groupId, int digest) {
            static Id decode(final long bits) {
                return new Id((int) (bits >> Integer.SIZE) & Integer.MAX_VALUE, (int) bits);
            }

            long encode() {
                return (long) groupId << Integer.SIZE | Integer.toUnsignedLong(digest);
            }
        }

        @Override
        public CallFrame frame() {
            return new CallFrame(
                    Operation.CLAIM,
                    0,
                    ids.size(),
                    0,
                    0,
                    0,
                    List.of(),
                    ids.stream().map(Id::encode).toList());
        }
    }

    /** Deletes a replica if its host finds a proof that the group does not need it. The host also asks {@code voterIds}. */
    record Discard(int groupId, List<Integer> voterIds) implements HostCall {
        @Override
        public CallFrame frame() {
            return CallFrame.of(Operation.DISCARD, groupId, 1, voterIds);
        }
    }

    /** Transfers the leadership. */
    record Lead(int groupId, int fromId, int toId) implements HostCall {
        @Override
        public CallFrame frame() {
            return new CallFrame(Operation.LEAD, groupId, 1, fromId, toId, 0, List.of(), List.of());
        }
    }

    /** Removes {@code fromId}, and makes {@code toId} a voter unless that is 0. Fails unless the voters are {@code voterIds}. */
    record Replace(int groupId, int fromId, int toId, List<Integer> voterIds) implements HostCall {
        @Override
        public CallFrame frame() {
            return new CallFrame(Operation.REPLACE, groupId, 1, fromId, toId, 0, voterIds, List.of());
        }
    }

    /**
     * Exchanges marks.
     *
     * @param actingMs for how long the calling host claims to act; 0 for a client
     */
    record Mark(PlacementMarks marks, long actingMs) implements HostCall {
        @Override
        public CallFrame frame() {
            final List<Long> packed = marks.packed();
            return new CallFrame(Operation.MARK, 0, packed.size(), 0, 0, actingMs, List.of(), packed);
        }
    }

    /** Reports the {@link Standing} of the host in one group. */
    record AskStanding(int groupId) implements HostCall {
        @Override
        public CallFrame frame() {
            return CallFrame.of(Operation.STANDING, groupId, 1, List.of());
        }
    }

    /**
     * Reads a page of the {@link Inventory}, for the groups up to {@code lastId}. It begins after a row of a section.
     *
     * @param digests of the caller's sections, so that equal ones do not travel
     */
    record ReadRows(int groupId, int lastId, int afterSection, long afterRow, List<Long> digests) implements HostCall {
        @Override
        public CallFrame frame() {
            return new CallFrame(
                    Operation.INVENTORY, groupId, digests.size(), afterSection, lastId, afterRow, List.of(), digests);
        }
    }

    /** Merges encoded rows of one section into the {@link Inventory}. */
    record MergeRows(int section, List<Long> rows) implements HostCall {
        @Override
        public CallFrame frame() {
            return new CallFrame(Operation.RECORD, 0, rows.size(), section, 0, 0, List.of(), rows);
        }
    }

    /** Reports the client addresses of the hosts that were drained and stopped, one in each line. */
    record ListGone() implements HostCall {
        @Override
        public CallFrame frame() {
            return CallFrame.of(Operation.GONE, 0, 0, List.of());
        }
    }

    /** Reports the groups from an id on that the host leads, and the place of the caller in each. Only between hosts. */
    record ListLed(int groupId) implements HostCall {
        @Override
        public CallFrame frame() {
            return CallFrame.of(Operation.LED_GROUPS, groupId, 0, List.of());
        }
    }

    /** Reports the {@link FoundingDesk.Status}, after giving the order if it is one. Nodes answer it too, and for every caller. */
    record Init(boolean isOrder) implements HostCall {
        @Override
        public CallFrame frame() {
            return CallFrame.of(Operation.INIT, 0, isOrder ? 1 : 0, List.of());
        }
    }
}
