package io.balsa.simulation.trace;

import io.balsa.simulation.MessageFields;

/**
 * A message in the terms of etcd's raft; {@code type} is for example {@code MsgApp}. Indexes and terms are those of Balsa.
 *
 * @param answered whether its sender, a leader, had an answer from the receiver before
 */
record TlaMessage(String type, int from, int to, long term, MessageFields fields, boolean answered) {

    /** Returns a message from a node to itself. Balsa counts such an answer without sending it. */
    static TlaMessage toItself(final String type, final int nodeId, final long term, final long index) {
        return new TlaMessage(type, nodeId, nodeId, term, new MessageFields(index, 0, 0, 0, false, false), false);
    }

    /** Returns the name of its send or receive event after the first word. */
    String event() {
        return switch (type) {
            case "MsgVote" -> "RequestVoteRequest";
            case "MsgVoteResp" -> "RequestVoteResponse";
            case "MsgApp", "MsgHeartbeat" -> "AppendEntriesRequest";
            case "MsgAppResp", "MsgHeartbeatResp" -> "AppendEntriesResponse";
            default -> throw new IllegalArgumentException("not a message of the specification: type=" + type);
        };
    }

    boolean isAnswer() {
        return event().endsWith("Response");
    }

    /** Returns whether it is an answer to a leader without a rejection. */
    boolean answersLeader() {
        return event().equals("AppendEntriesResponse") && !fields.rejected();
    }

    boolean isAboutVote() {
        return type.startsWith("MsgVote") || type.startsWith("MsgPreVote");
    }

    boolean isFromLeader() {
        return event().equals("AppendEntriesRequest");
    }

    /** Returns the last index of its receiver after accepting the message. */
    long endIndex() {
        return fields.index() + fields.entryCount();
    }

    /** Returns whether the message contains a log index. */
    boolean isAboutLog() {
        return type.equals("MsgVote") || type.equals("MsgApp") || type.equals("MsgAppResp");
    }

    /** Returns a copy that was sent after an answer, or before any. */
    TlaMessage afterAnswer(final boolean any) {
        return new TlaMessage(type, from, to, term, fields, any);
    }

    /**
     * Returns the commit index as the specification counts it. In a heartbeat, it is at most the index that the receiver is known to have.
     */
    long toldCommit() {
        if (!isFromLeader() || (type.equals("MsgHeartbeat") && !answered)) {
            return 0;
        }
        return commit() + 1;
    }

    /** Returns the commit index that the specification's message would contain, as an index of Balsa. */
    long commit() {
        return type.equals("MsgApp") ? Math.min(fields.commitIndex(), endIndex()) : fields.commitIndex();
    }
}
