package io.balsa.node.replica.peers;

import io.balsa.consensus.membership.Membership;
import io.balsa.network.FrameHandler;
import io.balsa.network.Transport;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The connections of one replica to the other members, and what its host knows about them. A replica has them {@linkplain DirectPeers to
 * itself}, or has {@linkplain ReplicaLinks links} inside the connections between hosts.
 *
 * <p>Threading: the loop.
 */
public interface Peers extends Transport {
    /** The replica. */
    interface Listener extends FrameHandler {
        /** Reports that a member has fallen silent, or is heard again. */
        void onNews();

        /** Reports that a message that had to wait may be sent now. */
        void onTurn();

        /** Returns whether the replica still wants to begin an election. */
        boolean isCandidate();

        /** Returns whether the replica is the {@link #chosenCandidate}. */
        boolean isChosen();

        /** Answers {@link #onCommitOwed}. Returns false if the host must ask again. */
        boolean tryAnnounceCommit();

        /** Answers {@link #onCommit} with a {@linkplain PeerReports report}. Returns false if the host must ask again. */
        boolean tryReport();
    }

    /** Lets the messages begin. */
    void listen(Listener replica);

    /** Ends the connections of a replica that has stopped. */
    void leave();

    PeerCodecs codecs();

    /** Returns one bit for the slot of each other member that is <em>present</em>: connected, and not known to be silent. */
    long presentMask(Membership members);

    /** Returns whether the host notices if any connected peer falls silent. Only then may the group {@linkplain Rest rest}. */
    boolean areWatched();

    /** Returns the last time at which the host has checked that. Any thread may read the value. */
    AtomicLong watchedAtNs();

    /** See {@link Rest#allowLasting}. Both ends of a connection get the same result. */
    boolean restsLastingly(int peerId);

    /** Returns the voter that should campaign first, 0 for none. Members that see the same members present get the same result. */
    int chosenCandidate(Membership members, int nodeId);

    /** Returns whether an election must wait until the host calls the listener. */
    boolean holdsElectionBack();

    /** Returns the fewest ticks between two reports that a replica sends with its ticks. */
    int reportTicks();

    /** Reports a new commit index. If the replica may get no more ticks, the host asks for a report later. */
    void onCommit();

    /** Reports that resting followers lack the commit index. The host asks for it later. */
    void onCommitOwed();

    /** Ends a turn. Returns whether the connections need the next tick. */
    boolean endTurn(Membership members);
}
