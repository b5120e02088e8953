package io.balsa.client;

import org.jspecify.annotations.Nullable;

/** Result of a request. The codes are part of the protocol and are never reused. */
public enum ResponseStatus {
    /** Success: a command was committed and applied, a query was answered, or a session was opened or closed. */
    OK(0),
    /** The node is not the leader. Nothing was appended; send the request to the leader. */
    NOT_LEADER(1),
    /** The node has lost its leadership. The command may or may not be committed; send it again in the same session. */
    LEADER_LOST(2),
    /** The session is unknown: it was closed, evicted or never opened. This request had no effect. */
    SESSION_UNKNOWN(3),
    /** The command was already applied once, but the node no longer keeps its reply. */
    REPLY_EVICTED(4),
    /** The command's sequence number is too far ahead of the session's oldest unanswered command. The command was not applied. */
    WINDOW_EXCEEDED(5),
    /**
     * The request is larger than the node accepts, or the client has no memory for it; the message says which of the
     * two is the cause. Nothing was appended.
     */
    TOO_LARGE(6),
    /** The command was applied, but its response exceeds the node's limit. */
    RESPONSE_TOO_LARGE(7),
    /** The node is shutting down. Nothing was appended. */
    SHUTTING_DOWN(8),
    /**
     * The result is unknown. The client itself sets this status if no answer arrived in time, or if the session was lost while a command
     * was unanswered. The command may or may not have been applied. A node sends this status only for a membership change or a leadership
     * transfer whose result it does not know. The message then contains the reason.
     */
    OUTCOME_UNKNOWN(9),
    /**
     * The node has no room: its disk or the memory of its state machine is full. Nothing was appended, and queries are still answered. Try
     * again once there is room.
     */
    DISK_FULL(10),
    /**
     * The state machine threw an exception; it would do the same on every other node. If the request was a query, nothing changed. If it
     * was a command, it counts as applied, and its changes before the exception remain. The message contains the reason, but may be empty.
     * Also used if a node cannot read a piece of a snapshot.
     */
    QUERY_FAILED(11),
    /**
     * The requested change of the cluster is not possible, or this client may not administer the cluster. The message contains the reason.
     * Nothing changed.
     */
    CHANGE_REFUSED(12),
    /** The cluster cannot be changed at the moment, for example because another change is in progress. Nothing changed; try again later. */
    CHANGE_DELAYED(13),
    /**
     * The state of the node may be older than the query allows, and the node could not catch up. If there is a leader,
     * the client first tries the query on the leader, and only then reports this status. Ask again later, or allow an
     * older state. A node that is loading a snapshot rejects all local queries with this status.
     */
    TOO_OLD(14),

    /** No host has a replica of the group. The client itself sets this status. The request was not sent. */
    UNKNOWN_GROUP(15);

    private static final ResponseStatus[] BY_CODE = values();

    private final int code;

    ResponseStatus(final int code) {
        this.code = code;
    }

    /** Returns the code used in the protocol. */
    public int code() {
        return code;
    }

    /**
     * Returns the status that has this code.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static ResponseStatus of(final int code) {
        if (code < 0 || code >= BY_CODE.length) {
            throw new IllegalArgumentException("unknown response status: code=" + code);
        }
        return BY_CODE[code];
    }

    /** Returns the status that has this code, or null if there is none. */
    static @Nullable ResponseStatus find(final int code) {
        return code < 0 || code >= BY_CODE.length ? null : BY_CODE[code];
    }
}
