package io.balsa.protobuf;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.consensus.raw.Snapshot;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates values in which each field is often 0 or empty, and often at its limit. */
final class RandomValues {
    private final Random random;

    RandomValues(final long seed) {
        random = new Random(seed);
    }

    Message message() {
        return Message.builder(oneOf(List.of(MessageType.values())))
                .from(nodeId())
                .to(nodeId())
                .term(number())
                .index(number())
                .logTerm(number())
                .entries(Stream.generate(this::entry).limit(random.nextInt(4)).toList())
                .commit(number())
                .commitTerm(number())
                .snapshot(random.nextBoolean() ? snapshot() : null)
                .reject(random.nextBoolean())
                .rejectHint(number())
                .requestSnapshot(number())
                .priority((int) number())
                .context(bytes())
                .build();
    }

    Entry entry() {
        return random.nextBoolean()
                ? new Entry(number(), number(), bytes(), bytes(), null)
                : new Entry(number(), number(), new byte[0], bytes(), change());
    }

    HardState hardState() {
        return new HardState(number(), nodeId(), number());
    }

    Snapshot snapshot() {
        final Membership members = random.nextBoolean()
                ? Membership.ofVoters(IntStream.rangeClosed(1, oneOf(List.of(1, 3, Membership.MAX_MEMBERS)))
                        .toArray())
                : Membership.of(
                        new long[] {1, 300, 1L << 53},
                        new long[] {1, 2, -3},
                        new long[] {4, Integer.MAX_VALUE, Long.MIN_VALUE},
                        new long[] {-3},
                        random.nextBoolean());
        return new Snapshot(Math.max(1, number()), number(), members, bytes());
    }

    private ConfChange change() {
        if (random.nextBoolean()) {
            return new ConfChange(MembershipChange.of(operation(), nodeId()), bytes(), true, number() << 1);
        }
        final MembershipChange.Builder change =
                MembershipChange.builder().transition(oneOf(List.of(Transition.values())));
        for (int i = random.nextInt(4); i > 0; i--) {
            change.add(operation(), nodeId());
        }
        return ConfChange.of(change.build(), bytes());
    }

    private Operation operation() {
        return oneOf(List.of(Operation.ADD_VOTER, Operation.ADD_LEARNER, Operation.REMOVE, Operation.UPDATE));
    }

    private long nodeId() {
        return random.nextBoolean() ? number() : ~number();
    }

    private long number() {
        return oneOf(List.of(0L, Long.MAX_VALUE, random.nextLong(200), random.nextLong() >>> random.nextInt(1, 64)));
    }

    private byte[] bytes() {
        final byte[] bytes = new byte[oneOf(List.of(0, 0, 1, 5, random.nextInt(140)))];
        random.nextBytes(bytes);
        return bytes;
    }

    private <T> T oneOf(final List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
