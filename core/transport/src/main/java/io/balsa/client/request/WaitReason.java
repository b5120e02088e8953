package io.balsa.client.request;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Why a request waits. The order of a node's reasons is part of the client protocol, so a new one goes after them. */
public enum WaitReason {
    SERVICE("the state machine is busy"),
    SHARE("their client has used its share of the state machine"),
    BURST("the leader first measures the beginning of a burst"),
    FOLLOWERS("the followers that could lead are behind"),
    REPLIES("stored replies need the memory"),
    SNAPSHOT("a snapshot needs the memory"),
    SPLIT("the group splits"),
    LOG("the log takes no entries before a sync, a commit or a change of the leader"),
    GROUPS("their group has used its share of a sync"),
    ROUND("they will share the next sync"),
    QUERIES("earlier queries are not answered yet"),
    EVENTS("subscribers have not read earlier events"),

    // The reasons of a client.
    LEADER("the client has no leader or no session"),
    OUTSTANDING("the client has reached maxOutstanding or retainedBytes"),
    DEFERRED("a node has told the client to send less"),
    ANSWERS("recent answers were long"),
    NETWORK("the connection takes no more bytes");

    public static final List<WaitReason> OF_NODE = List.of(Arrays.copyOf(values(), LEADER.ordinal()));
    public static final List<WaitReason> OF_CLIENT = List.of(values()).subList(OF_NODE.size(), values().length);

    private final String text;

    WaitReason(final String text) {
        this.text = text;
    }

    /** Returns the name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the end of the sentence "Requests wait because ...". */
    public String text() {
        return text;
    }
}
