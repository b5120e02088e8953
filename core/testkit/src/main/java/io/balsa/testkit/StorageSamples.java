package io.balsa.testkit;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.Snapshot;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/** The values that {@link StorageContract} writes. Their bytes depend on index and term, so a stale value differs from the right one. */
final class StorageSamples {
    static final Membership FIRST_MEMBERS = Membership.ofVoters(1, 2, 3);

    static final List<Membership> MEMBERSHIPS = List.of(
            Membership.ofVoters(1, 2, Integer.MAX_VALUE),
            MembershipChanger.apply(FIRST_MEMBERS, MembershipChange.of(Operation.ADD_LEARNER, 4)),
            MembershipChanger.apply(FIRST_MEMBERS, jointChange(Transition.IMPLICIT)),
            MembershipChanger.apply(FIRST_MEMBERS, jointChange(Transition.EXPLICIT)),
            Membership.ofVoters(1));

    private StorageSamples() {}

    static List<Entry> commands(final long firstIndex, final long lastIndex, final long term) {
        return LongStream.rangeClosed(firstIndex, lastIndex)
                .mapToObj(index -> Entry.of(index, term, bytes(31 * index + term, 4 + (int) (index * 17 % 40))))
                .toList();
    }

    static List<Entry> entriesOfEachKind(final long firstIndex, final long term) {
        final byte[] none = {};
        final byte[] context = bytes(firstIndex + term, 9);
        final MembershipChange single = MembershipChange.of(Operation.ADD_VOTER, 6);
        return List.of(
                Entry.of(firstIndex, term, none),
                Entry.of(firstIndex + 1, term, new byte[32]),
                new Entry(firstIndex + 2, term, bytes(term, 300), context, null),
                Entry.of(firstIndex + 3, term, new ConfChange(single, context, true, 77)),
                new Entry(firstIndex + 4, term, none, context, ConfChange.of(single)),
                Entry.of(firstIndex + 5, term, ConfChange.of(jointChange(Transition.EXPLICIT), context)),
                Entry.of(firstIndex + 6, term, ConfChange.of(MembershipChange.leaveJoint())),
                Entry.of(firstIndex + 7, term, ConfChange.of(jointChange(Transition.IMPLICIT))));
    }

    static Snapshot snapshot(final long index, final long term) {
        return new Snapshot(
                index,
                term,
                MEMBERSHIPS.get((int) (index % MEMBERSHIPS.size())),
                bytes(index, 1 + (int) (index * 37 % 100)));
    }

    static byte[] bytes(final long seed, final int length) {
        final byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static MembershipChange jointChange(final Transition transition) {
        return MembershipChange.builder()
                .remove(2)
                .addLearner(3)
                .addVoter(4)
                .addLearner(5)
                .transition(transition)
                .build();
    }
}
