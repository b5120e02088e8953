package io.balsa.simulation.command;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.simulation.trace.RecordedTrace;
import io.balsa.simulation.trace.SpaceTimePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The classic cases of Raft. Each one is a run of complete nodes with a fixed seed, with explanations. */
enum ShowCases {
    /** Paper, 5.2; dissertation, 9.6. */
    ELECTION("How a leader is elected", ShowCases::election),
    /** Paper, 5.3. */
    REPLICATION("How a command is replicated", ShowCases::replication),
    /** Paper, 5.3 and 5.4. */
    PARTITION("What becomes of a leader that is cut off", ShowCases::partition),
    /** Paper, 6. */
    JOINT("How five members become three", ShowCases::joint),
    /** Paper, 7. */
    SNAPSHOT("How a node that was away too long catches up", ShowCases::snapshot);

    private final String title;
    private final Supplier<ShowCase> story;

    ShowCases(final String title, final Supplier<ShowCase> story) {
        this.title = title;
        this.story = story;
    }

    /** Returns the name for the command line. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the names for the command line. */
    static List<String> words() {
        return Arrays.stream(values()).map(ShowCases::word).toList();
    }

    /**
     * Returns the case with a name.
     *
     * @throws IllegalArgumentException if there is none; the message lists the cases
     */
    static ShowCases of(final String word) {
        return Arrays.stream(values())
                .filter(each -> each.word().equals(word))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no such case: show=" + word + "; use one of " + String.join(", ", words())));
    }

    /** Runs the case and returns its trace. */
    RecordedTrace run() {
        return story.get().trace();
    }

    /**
     * Runs the case and writes its page to a folder, which is created if it is missing.
     *
     * @return path of the page
     */
    Path write(final Path folder) throws IOException {
        final Path page = Files.createDirectories(folder).resolve(word() + ".html");
        SpaceTimePage.write(page, title, run());
        return page;
    }

    private static ShowCase election() {
        final ShowCase show = new ShowCase(
                        3,
                        3,
                        1,
                        30,
                        "Three nodes start, and one becomes leader. Then the leader crashes, and another node becomes"
                                + " leader in a higher term.")
                .say("There is no leader. Every node waits for messages from a leader, each for a different random"
                        + " time.")
                .untilAnyIs(Role.PRE_CANDIDATE)
                .say("The waiting time of one node has passed. Before it starts a new term, it asks the others"
                        + " whether they would vote for it (pre-vote). So a node that would lose does not disturb"
                        + " the others.")
                .untilAnyIs(Role.CANDIDATE)
                .say("A majority would vote for it. Now it is a candidate: it starts a new term, votes for itself"
                        + " and asks for votes. Each node votes once per term. It stores its vote before it"
                        + " answers.")
                .untilAnyIs(Role.LEADER)
                .say("It has a majority of votes, so no other node can win this term. It is the leader now, and"
                        + " appends an empty entry of its term.")
                .untilAllFollow()
                .say("All other nodes are followers. Heartbeats show them that the leader is alive, and restart"
                        + " their waiting time.")
                .pass(150);
        final int first = show.leaderId();
        return show.say("The leader loses power. The other nodes only notice that there are no more heartbeats.")
                .crash(first, 600)
                .untilAnyIs(Role.PRE_CANDIDATE)
                .say("The waiting time of a follower has passed, and it asks for votes. Two of three nodes are"
                        + " still a majority.")
                .until("another leads", () -> show.leaderId() != 0 && show.leaderId() != first)
                .say("There is a new leader in a higher term. It has all committed entries, because a node votes"
                        + " only for a candidate whose log is at least as up to date as its own.")
                .until("the old one is back", () -> show.isUp(first) && show.doAllFollow())
                .say("The old leader is back, with the term and the log from its disk. It learns of the higher term"
                        + " and becomes a follower.")
                .pass(100);
    }

    private static ShowCase replication() {
        return new ShowCase(
                        5,
                        3,
                        1,
                        45,
                        "A client writes a few registers. The leader copies each command to the other nodes, and"
                                + " answers once a majority has it on disk.")
                .untilAllFollow()
                .pass(60)
                .say("A command becomes an entry in the leader's log, with the next index and the leader's term."
                        + " The leader sends it to the other nodes while it still writes it to its own disk.")
                .untilCommitted(1)
                .say("A follower answers when the entry is on its disk. With two of three copies, the entry is"
                        + " committed: the leader applies it and answers the client.")
                .untilCommitted(2)
                .say("Followers learn the commit index from the next message and then apply the committed entries."
                        + " So they are always a little behind.")
                .pass(100)
                .say("Now the network loses one message in four. The leader notices this from a rejection or a"
                        + " missing answer, and sends the missing entries again.")
                .drop(0.25)
                .untilCommitted(4)
                .drop(0)
                .say("No entry is lost or applied twice: every log has the same entries in the same order.")
                .pass(120);
    }

    private static ShowCase partition() {
        final ShowCase show = new ShowCase(
                        8,
                        3,
                        1,
                        30,
                        "The leader is disconnected from the other nodes, but a client can still reach it. Its log and"
                                + " the others' logs become different, and are later made equal again.")
                .untilAllFollow()
                .untilCommitted(3);
        final int first = show.leaderId();
        return show.say("The leader is disconnected. It still accepts commands, but gets no answers, so it cannot"
                        + " commit them.")
                .isolate(first, true)
                .until("another leads", () -> show.leaderId() != 0 && show.leaderId() != first)
                .say("The other two nodes are a majority, and elect a leader in a higher term. For a while, there"
                        + " are two leaders, but only one of them can commit entries.")
                .until("it steps down", () -> show.node(first).raft().role() != Role.LEADER)
                .say("The old leader has not heard from a majority for an election timeout, and steps down.")
                .untilCommittedByMajority(2)
                .say("The new leader continues after the last committed entry. So the same indexes now have"
                        + " different entries, with a higher term.")
                .isolate(first, false)
                .untilAllFollow()
                .say("The network works again. The old leader becomes a follower. The entries that it could not"
                        + " commit do not match.")
                .untilCommitted(1)
                .say("These entries were never acknowledged to a client, and are replaced. All logs are equal again.")
                .pass(120);
    }

    private static ShowCase joint() {
        final ShowCase show = new ShowCase(
                        4,
                        5,
                        1,
                        40,
                        "Five members become three. For a while, both memberships count: each decision needs a"
                                + " majority of the old one and a majority of the new one.")
                .untilAllFollow()
                .untilCommitted(2);
        final int leaving = show.leaderId() == 5 ? 4 : 5;
        final int alsoLeaving = show.leaderId() >= 4 ? 3 : 4;
        final MembershipChange change = MembershipChange.builder()
                .remove(leaving)
                .remove(alsoLeaving)
                .transition(Transition.EXPLICIT)
                .build();
        return show.say("Two members must leave. A direct change would be unsafe, because the nodes learn of it at"
                        + " different times. Two of the new three nodes and three of the old five could both act"
                        + " as a majority.")
                .change(change, "nodes " + alsoLeaving + " and " + leaving + " are to leave")
                .until("joint", () -> show.leader().membership().isJoint())
                .say("The change is a normal log entry. When the leader applies it, the joint membership starts:"
                        + " from now on, it needs three of the old five nodes and two of the new three.")
                .until("all are joint", () -> show.all(raft -> raft.membership().isJoint()))
                .untilCommitted(2)
                .say("All nodes are in the joint membership. Commands are still committed, now by both majorities.")
                .change(MembershipChange.leaveJoint(), "leave the joint membership")
                .until("left", () -> !show.leader().membership().isJoint())
                .say("A second entry ends the old membership. It also needs both majorities. From now on, two of"
                        + " three nodes are sufficient, and the removed ones get no more messages.")
                .untilCommittedByMajority(3)
                .say("Three members continue. The two removed nodes can be switched off.")
                .pass(60);
    }

    private static ShowCase snapshot() {
        final ShowCase show = new ShowCase(
                        6,
                        3,
                        3,
                        1,
                        "A node is away for so long that the others no longer have the log entries that it needs."
                                + " Instead, it gets a snapshot of the state, and the log entries after it.")
                .untilAllFollow()
                .untilCommitted(3);
        final int away = show.followerId();
        final long held = show.node(away).raft().lastIndex();
        return show.say("A follower loses power. The others continue: two of three nodes are a majority.")
                .crash(away, 2200)
                .untilCommitted(640)
                .say("The leader writes its state to a snapshot, and later to another one. It keeps both, and"
                        + " removes the log entries that the older one contains.")
                .takeSnapshot()
                .untilCommitted(20)
                .takeSnapshot()
                .until("the log is cut", () -> show.leader().baseIndex() > held)
                .say("No log has the entries any more that the absent follower needs.")
                .until("it is back", () -> show.isUp(away))
                .say("The follower is back. The leader offers it the snapshot, and the follower requests it part by"
                        + " part.")
                .until("it has it", () -> show.node(away).raft().baseIndex() > held)
                .say("The snapshot replaces the follower's log up to its index. After that, the follower gets log"
                        + " entries as before.")
                .untilCommitted(5)
                .pass(40);
    }
}
