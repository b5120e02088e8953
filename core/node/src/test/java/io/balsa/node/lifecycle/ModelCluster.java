package io.balsa.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.hosts.Inventory;
import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.node.replica.peers.Descent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Five hosts and one group id. The hosts that run are in contact, and share their inventories after each step. The model knows which group
 * each replica belongs to, and checks each ruling against that.
 */
final class ModelCluster {
    private static final int ID = 7;
    private static final int HOSTS = 5;
    private static final Holding NOTHING = new Holding(GroupLife.UNKNOWN, OriginMark.NONE, 0, Membership.NONE);

    /** One log under the id. */
    private static final class Group {
        private final Origin origin;
        private final Membership firstMembers;
        /** The hosts that have had a replica, and so may have voted. */
        private final Set<Integer> earlierHolders = new HashSet<>();

        private Membership members;
        private boolean isEnded;
        /** Whether each host has removed its replica, without an end. */
        private boolean isRemoved;

        Group(final Origin origin, final Membership firstMembers) {
            this.origin = origin;
            this.firstMembers = firstMembers;
            members = firstMembers;
        }
    }

    private static final class Host {
        private final int id;
        private Holding disk = NOTHING;
        private Group group;
        private Inventory inventory = Inventory.EMPTY;
        private boolean isRunning = true;
        private boolean isWitness = true;

        Host(final int id) {
            this.id = id;
        }

        LifeRules rules() {
            final GroupLife life = disk.life().with(inventory, id, ID);
            return new LifeRules(
                    id, ID, new Holding(life, disk.mark(), disk.lostIndex(), disk.firstMembers()), inventory);
        }

        void store(final Group stored, final GroupLife life, final long lostIndex) {
            group = stored;
            stored.earlierHolders.add(id);
            disk = new Holding(
                    life,
                    life == GroupLife.STORED ? new OriginMark(stored.origin, false) : OriginMark.NONE,
                    lostIndex,
                    stored.firstMembers);
            inventory = inventory.withReplicas(id, IntStream.of(ID), true);
        }

        void bury(final GroupLife life, final Origin origin) {
            group = null;
            disk = new Holding(
                    life,
                    new OriginMark(origin, false),
                    life == GroupLife.ELSEWHERE ? 0 : Long.MAX_VALUE,
                    Membership.NONE);
            inventory = inventory.withReplicas(id, IntStream.of(ID), false);
        }
    }

    final List<String> history = new ArrayList<>();

    private final List<Host> hosts =
            IntStream.rangeClosed(1, HOSTS).mapToObj(Host::new).toList();
    private final Set<String> seen;
    private final Random random;
    private Group current;
    /** What the application passes to {@code create} at each start. */
    private Membership usualMembers;

    /** @param seen collects the kinds of requests with their rulings */
    ModelCluster(final Random random, final Set<String> seen) {
        this.random = random;
        this.seen = seen;
    }

    void step() {
        final Host host = hosts.get(random.nextInt(HOSTS));
        if (!host.isRunning) {
            history.add("host " + host.id + " starts");
            host.isRunning = true;
        } else {
            switch (random.nextInt(20)) {
                case 0, 1 -> {
                    history.add("host " + host.id + " falls silent");
                    host.isRunning = false;
                }
                case 2, 3 -> {
                    history.add("all hosts run");
                    hosts.forEach(each -> each.isRunning = true);
                }
                case 4, 5, 6, 7, 8, 9 -> create(host, usualMembers == null ? membersWith(host) : usualMembers);
                case 10 -> create(host, membersWith(host));
                case 11, 12 -> split(membersWith(host));
                case 13, 14 -> move(host);
                case 15 -> restore(membersWith(host));
                case 16 -> end(random.nextBoolean());
                case 17 -> loseDisk(host);
                case 18 -> follow(host);
                default -> invite(host);
            }
        }
        exchange();
    }

    private List<Host> running() {
        return hosts.stream().filter(host -> host.isRunning).toList();
    }

    private Membership membersWith(final Host host) {
        return Membership.ofVoters(IntStream.concat(IntStream.of(host.id), random.ints(random.nextInt(3), 1, HOSTS + 1))
                .distinct()
                .toArray());
    }

    private void exchange() {
        final Inventory all = all();
        for (final Host host : running()) {
            host.inventory = all;
            host.isWitness |= running().size() == HOSTS;
            if (host.group != null
                    && host.group.isEnded
                    && running().stream().anyMatch(other -> other.disk.life() == GroupLife.ENDED)) {
                host.bury(GroupLife.ENDED, host.group.origin);
            }
        }
    }

    private Ruling decide(final Host host, final Request request, final Evidence evidence) {
        final Ruling ruling = host.rules().decide(request, evidence);
        history.add("host " + host.id + " (" + host.rules().own().life() + "): " + request + ", " + evidence + ": "
                + ruling);
        seen.add(request.getClass().getSimpleName() + " " + ruling);
        return ruling;
    }

    private Evidence claim(final Host claimant, final Membership members) {
        final Sighting strongest = running().stream()
                .map(host -> host.group != null
                        ? host.rules().sight(claimant.id, LifeRules.digestOf(members), host.group.members)
                        : host.inventory.knows(ID) ? Sighting.RECORDED : Sighting.NONE)
                .reduce(Sighting.NONE, Sighting::or);
        final int witnesses =
                (int) running().stream().filter(host -> host.isWitness).count();
        return new Evidence(
                strongest, LifeRules.prove(Verdict.PROVEN, HOSTS, running().size(), witnesses));
    }

    private void create(final Host host, final Membership members) {
        if (!members.contains(host.id)) {
            return;
        }
        final Request request = new Request.Create(members);
        final Ruling unasked = decide(host, request, Evidence.NONE);
        final Ruling ruling = unasked == Ruling.WAIT ? decide(host, request, claim(host, members)) : unasked;
        final boolean isWhole = running().size() == HOSTS;
        if (current == null) {
            assertThat(ruling).as("a new id").isIn(isWhole ? Set.of(Ruling.FOUND) : Set.of(Ruling.FOUND, Ruling.WAIT));
        } else if (current.isEnded && isWhole && hosts.stream().noneMatch(each -> each.inventory.holds(each.id, ID))) {
            assertThat(ruling).as("an ended id").isEqualTo(Ruling.REFUSE_ENDED);
        } else if (current.isRemoved && isWhole && all().holdersOf(ID).findAny().isEmpty()) {
            assertThat(ruling)
                    .as("the id of a removed group")
                    .isIn(Ruling.REFUSE_REMOVED, Ruling.REFUSE_TAKEN, Ruling.REFUSE_ENDED);
        } else if (isWhole && isServing()) {
            assertThat(ruling).as("beside a group that serves").isEqualTo(expected(host, members));
        } else if (!current.isEnded
                && !current.isRemoved
                && members.equals(usualMembers)
                && host.inventory.endOf(ID) == 0) {
            checkUsualCall(host, ruling);
        }
        if (ruling == Ruling.FOUND && current == null) {
            current = new Group(new Origin(random.nextLong() | 1, 1, 1), members);
            usualMembers = members;
        }
        if (ruling == Ruling.FOUND) {
            // A host that is cut off from the end or the restore of a group may still help to start it.
            final Group fellow = running().stream()
                    .map(each -> each.group)
                    .filter(group -> group != null && group.origin.index() == 1)
                    .findAny()
                    .orElse(current);
            assertThat(fellow.firstMembers).as("one group for each id").isEqualTo(members);
            assertThat(fellow.origin.index())
                    .as("an empty replica founds no restored group, and no child")
                    .isOne();
            assertThat(fellow.earlierHolders)
                    .as("a host votes only with the disk that it had")
                    .doesNotContain(host.id);
            assertThat(fellow.earlierHolders.isEmpty() || running().stream().anyMatch(each -> each.group == fellow))
                    .as("a group is founded once")
                    .isTrue();
            host.store(fellow, GroupLife.STORED, 0);
        } else if (ruling == Ruling.JOIN && isWhole && isServing()) {
            assertThat(current.members.contains(host.id))
                    .as("a creation adds no stray replica")
                    .isTrue();
            host.store(current, GroupLife.EMPTY, 1);
        }
    }

    /** Any replica may be without a leader, even one of a group that has ended or was replaced. */
    private void follow(final Host host) {
        for (final Host caller : running()) {
            final Group group = caller.group;
            if (group == null || !group.firstMembers.contains(host.id)) {
                continue;
            }
            final Request request = new Request.Follow(group.firstMembers, host.isWitness);
            if (decide(host, request, claim(host, group.firstMembers)) == Ruling.FOUND) {
                assertThat(group.origin.index())
                        .as("only a creation is completed")
                        .isOne();
                assertThat(group.earlierHolders)
                        .as("a host votes only with the disk that it had")
                        .doesNotContain(host.id);
                host.store(group, GroupLife.STORED, 0);
            }
        }
    }

    private Ruling expected(final Host host, final Membership members) {
        final boolean isSame = members.equals(current.firstMembers);
        final boolean hasLeft =
                host.group == null && current.earlierHolders.contains(host.id) && !current.members.contains(host.id);
        if (hasLeft || (!isSame && current.origin.isRestoredGroup())) {
            return Ruling.NOTHING;
        }
        if (!isSame) {
            return host.disk.life() == GroupLife.EMPTY ? Ruling.NOTHING : Ruling.REFUSE_TAKEN;
        }
        if (host.group != null || !current.members.contains(host.id)) {
            return Ruling.NOTHING;
        }
        return current.earlierHolders.contains(host.id) ? Ruling.JOIN : Ruling.FOUND;
    }

    /** While hosts are silent, the call waits only for a group of which nothing answers. */
    private void checkUsualCall(final Host host, final Ruling ruling) {
        final boolean isMoved = host.inventory.holdersOf(ID).anyMatch(id -> !usualMembers.contains(id));
        final boolean isHeld = isMoved || host.inventory.holds(host.id, ID);
        assertThat(ruling)
                .as("the usual call")
                .isIn(Ruling.NOTHING, Ruling.FOUND, Ruling.JOIN, isHeld ? Ruling.NOTHING : Ruling.WAIT);
    }

    private Inventory all() {
        return running().stream().map(host -> host.inventory).reduce(Inventory.EMPTY, Inventory::merge);
    }

    private boolean isServing() {
        return current != null
                && !current.isEnded
                && 2
                                * running().stream()
                                        .filter(host -> host.group == current && host.disk.life() == GroupLife.STORED)
                                        .count()
                        > current.members.voters().length;
    }

    /** The parent has these members. Its hosts ask the holders that the inventory lists, as far as they are no members. */
    private void split(final Membership members) {
        if (running().size() < HOSTS) {
            return;
        }
        final Descent descent = new Descent(1, 2 + history.size());
        final List<Host> parents =
                hosts.stream().filter(host -> members.contains(host.id)).toList();
        final boolean isUsedElsewhere =
                hosts.stream().anyMatch(host -> !members.contains(host.id) && host.inventory.holds(host.id, ID));
        if (parents.stream()
                .allMatch(host ->
                        decide(host, new Request.CheckSplit(members, descent), Evidence.ofClaim(isUsedElsewhere))
                                == Ruling.FOUND)) {
            assertThat(current).as("a split takes no used id").isNull();
            current = new Group(descent.origin(), members);
            usualMembers = members;
            parents.forEach(host -> host.store(current, GroupLife.STORED, 0));
        } else if (current != null && Descent.of(current.origin) != null) {
            // The parent applies its split again after a restart.
            final Request again = new Request.Split(current.firstMembers, Descent.of(current.origin), true);
            hosts.stream()
                    .filter(host -> host.disk.origin() == current.origin.number())
                    .forEach(host -> assertThat(decide(host, again, Evidence.NONE))
                            .as("a split happens once")
                            .isEqualTo(Ruling.NOTHING));
        }
    }

    private void move(final Host target) {
        if (current == null) {
            return;
        }
        if (target.group != null) {
            final Request other = new Request.Join(Membership.ofVoters(HOSTS + 1), current.origin.number());
            assertThat(decide(target, other, Evidence.NONE))
                    .as("a move of another group")
                    .isEqualTo(Ruling.REFUSE_TAKEN);
            return;
        }
        final Ruling ruling =
                decide(target, new Request.Join(current.firstMembers, current.origin.number()), Evidence.NONE);
        if (target.disk.life() == GroupLife.ENDED && target.disk.origin() == current.origin.number()) {
            assertThat(ruling).as("a late move of an ended group").isEqualTo(Ruling.REFUSE_ENDED);
        }
        final Host source = hosts.get(current.members.voters()[0] - 1);
        if (isServing() && source.isRunning && !current.members.contains(target.id)) {
            assertThat(ruling).as("a move").isEqualTo(Ruling.JOIN);
            target.store(current, GroupLife.STORED, 0);
            current.members = Membership.ofVoters(IntStream.of(current.members.voters())
                    .map(id -> id == source.id ? target.id : id)
                    .toArray());
            source.bury(GroupLife.REMOVED, current.origin);
        }
    }

    private void invite(final Host host) {
        if (current != null && current.members.contains(host.id)) {
            final boolean hadEnded =
                    host.disk.life() == GroupLife.ENDED && host.disk.origin() == current.origin.number();
            final Ruling ruling = decide(host, new Request.Invite(current.origin.number()), Evidence.NONE);
            assertThat(ruling == Ruling.JOIN && (hadEnded || host.group != null))
                    .as("a late invitation")
                    .isFalse();
            if (isServing() && (ruling == Ruling.JOIN || host.group == current)) {
                host.store(current, GroupLife.STORED, 0);
            }
            assertThat(host.group == current || !isServing())
                    .as("a member gets its replica")
                    .isTrue();
        }
    }

    private void restore(final Membership members) {
        if (current == null || running().size() < HOSTS) {
            return;
        }
        final Group restored = new Group(
                new Origin(Origin.replacing(current.origin.number(), random.nextInt()), Origin.RESTORE_STEP, 1),
                members);
        for (final Host host : hosts) {
            final long origin = restored.origin.number();
            if (host.disk.life() == GroupLife.STORED) {
                assertThat(decide(host, new Request.Restore(origin, false, true), Evidence.NONE))
                        .as("a restore replaces only by order")
                        .isEqualTo(Ruling.REFUSE_TAKEN);
            }
            final Request request = new Request.Restore(origin, true, true);
            if (members.contains(host.id)) {
                assertThat(decide(host, request, Evidence.NONE)).isEqualTo(Ruling.FOUND);
                host.store(restored, GroupLife.STORED, 0);
                assertThat(decide(host, request, Evidence.NONE))
                        .as("a repeated step")
                        .isEqualTo(Ruling.NOTHING);
            } else if (host.group != null || host.inventory.holds(host.id, ID) || random.nextBoolean()) {
                host.bury(GroupLife.ELSEWHERE, restored.origin);
            }
        }
        current = restored;
    }

    private void end(final boolean isForAll) {
        if (isServing() && !isForAll && running().size() == HOSTS) {
            history.add("each host removes its replica");
            current.isRemoved = true;
            hosts.stream()
                    .filter(host -> host.group != null)
                    .forEach(host -> host.bury(GroupLife.REMOVED, current.origin));
        } else if (isServing()) {
            history.add("the group ends");
            current.isEnded = true;
            for (final Host host : running()) {
                host.inventory = host.inventory.withEnded(IntStream.of(ID));
                if (host.group != null) {
                    host.bury(GroupLife.ENDED, current.origin);
                }
            }
        }
    }

    /** Any one disk may be lost. The next one may go when all hosts have met again. */
    private void loseDisk(final Host host) {
        if (hosts.stream().allMatch(each -> each.isWitness)) {
            history.add("host " + host.id + " loses its disk");
            host.disk = NOTHING;
            host.group = null;
            host.inventory = Inventory.EMPTY;
            host.isWitness = false;
            // The other hosts that know the id are gone for now, and those that were down are back.
            hosts.forEach(each -> each.isRunning = each == host || random.nextInt(3) == 0 || !each.inventory.knows(ID));
        }
    }
}
