package io.balsa.client.request;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Why a request waits. The order of a node's reasons is part of the client protocol, so a new one goes after them. */
public enum WaitReason {
    SERVICE("the state machine is busy", "make its commands cheaper, or use more groups"),
    SHARE(
            "their client has used its share of the state machine",
            "make the commands cheaper, and give a bulk job its own client"),
    BURST("the leader first measures the beginning of a burst", ""),
    FOLLOWERS(
            "the followers that could lead are behind", "find the lag in the status, and start members that are down"),
    REPLIES("stored replies need the memory", "raise session.reply.bytes, or lower max.response.bytes"),
    SNAPSHOT("a snapshot needs the memory", "give the node more memory"),
    SPLIT("the group splits", "split at a smaller size"),
    LOG(
            "the log takes no entries before a sync, a commit or a change of the leader",
            "check the time of a sync, and uncommitted.max"),
    GROUPS("their group has used its share of a sync", "check the time of a sync, or spread the load over more groups"),
    ROUND("they will share the next sync", ""),
    QUERIES("earlier queries are not answered yet", "answer slow queries later, or send queries to other members"),
    EVENTS("subscribers have not read earlier events", "speed up the slowest event handler, or close its client"),

    // The reasons of a client.
    LEADER("the client has no leader or no session", "check the status of the cluster"),
    OUTSTANDING(
            "the client has reached maxOutstanding or retainedBytes",
            "raise these limits, unless requests also wait in the leader"),
    DEFERRED("a node has told the client to send less", "find out why requests wait in that node"),
    ANSWERS("recent answers were long", "request less data, or use more clients"),
    NETWORK("the connection takes no more bytes", "check the network, and why requests wait in the leader");

    public static final List<WaitReason> OF_NODE = List.of(Arrays.copyOf(values(), LEADER.ordinal()));
    public static final List<WaitReason> OF_CLIENT = List.of(values()).subList(OF_NODE.size(), values().length);

    private final String text;
    private final String advice;

    WaitReason(final String text, final String advice) {
        this.text = text;
        this.advice = advice;
    }

    /** Returns the name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether an operator can shorten this wait. The other waits are short, and part of normal work. */
    public boolean hasAdvice() {
        return !advice.isEmpty();
    }

    /** Returns the end of the sentence "Requests wait because ...", and what to do. */
    public String explanation() {
        return text + "; " + (hasAdvice() ? advice : "that needs no action");
    }
}
