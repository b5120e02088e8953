package io.balsa.consensus.explorer;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.simulation.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a path through a plan as a scenario of directives, without expected output.
 *
 * <p>A directive can deliver all messages to a node, or all of one type. Where only one of them arrives, a comment says so. Events without
 * a directive also become comments.
 */
final class ScenarioScript {
    private final Plan plan;
    private final Cores cores;
    private final List<String> lines = new ArrayList<>();

    private ScenarioScript(final Plan plan, final Cores cores) {
        this.plan = plan;
        this.cores = cores;
    }

    static String of(final Plan plan, final Explorer.Result result) {
        final ScenarioScript script = new ScenarioScript(plan, result.cores());
        script.comment("plan " + plan.name() + ": " + result.violation());
        script.addNodes();
        result.path().forEach(script::add);
        return String.join("\n", script.lines);
    }

    private void addNodes() {
        final StringBuilder voters = new StringBuilder();
        for (final int voter : plan.membership().voters()) {
            voters.append(voters.isEmpty() ? "" : ",").append(voter);
        }
        if (plan.membership().isJoint()) {
            comment("the membership at the beginning is " + plan.membership());
        }
        directive("add-nodes " + plan.nodes() + " voters=(" + voters + ") index=2"
                + (plan.leases() ? " checkquorum=true read-only=lease-based" : "")
                + (plan.syncs() ? " async-storage-writes=true" : ""));
    }

    private void add(final Event event) {
        final int id = event.nodeId();
        switch (event.kind()) {
            case DELIVER, OVERTAKE -> deliver(id, cores.message(event.argument()));
            case DUPLICATE -> {
                directive("dup-msgs " + id);
                deliver(id, cores.message(event.argument()));
            }
            case PERSIST -> directive("process-append-thread " + id);
            case CRASH -> directive("restart " + id);
            case CRASH_WITH_LOG_WRITTEN -> {
                comment("the log was written back before the crash, the hard state was not");
                directive("restart " + id);
            }
            case LOSE_DISK -> {
                comment("the hard state is lost as well");
                directive("lose-log " + id + " 0");
            }
            case RESTORE -> comment("node " + id + " starts with the disk " + OldDisk.of(event));
            case COPY_LOG -> comment("the log of node " + id + " is copied");
            case REVERT_LOG -> comment("node " + id + " restarts with the copy of its log");
            case REPAIR_LOG ->
                comment("node " + id + " restarts with the copy, a loss mark, and a mark without a term");
            case INSTALL -> comment("node " + id + " installs a snapshot of the disk " + OldDisk.of(event));
            case MEET -> comment("node " + id + " delays its first election, and gets the origin of node 3");
            case IGNORE_LEASES -> comment("node " + id + " ignores leases");
            case FORBID_LEASE -> comment("node " + id + " may have no lease");
            case CAMPAIGN -> directive("campaign " + id);
            case TIMEOUT -> directive("tick-election " + id);
            case TICK, BEAT -> directive("tick-heartbeat " + id);
            case PROPOSE -> directive("propose " + id + " data");
            case CHANGE -> change(id, Changes.changeOf(Changes.valueOf(event.argument())));
            case AWAIT_LEADER -> comment("node " + id + " applies nothing, and waits for a leader");
            case APPLY_AGAIN -> comment("node " + id + " applies entries again");
            case TRANSFER -> directive("transfer-leadership from=" + id + " to=" + event.argument());
            case TRANSFER_WITHOUT_TAIL -> comment("node " + id + " tells node " + event.argument() + " to campaign");
            case ALLOW_REJOIN,
                    ALLOW_FAILOVER,
                    BACKLOG,
                    KILL,
                    REFUSED,
                    ALLOW_REST,
                    ALLOW_LASTING,
                    ANNOUNCE,
                    LONG_MESSAGE,
                    REST_EARLY,
                    STEP_DOWN,
                    CUT,
                    NOTICE_CUT,
                    RELINK,
                    SILENCE,
                    CLOG -> comment(event.toString());
            case READ, LEASE_READ, FOLLOWER_READ -> directive("read-index " + id + " read");
        }
        directive("process-ready " + id);
    }

    private void deliver(final int id, final Message message) {
        comment("of the messages to " + id + " only: " + message);
        directive("deliver-msgs " + id + " type=" + typeOf(message));
    }

    private void change(final int id, final MembershipChange change) {
        final StringBuilder input = new StringBuilder();
        for (int i = 0; i < change.operationCount(); i++) {
            final char operation = switch (change.operation(i)) {
                case ADD_VOTER -> 'v';
                case ADD_LEARNER -> 'l';
                case ADD_WITNESS -> 'w';
                case REMOVE -> 'r';
                case UPDATE -> 'u';
            };
            input.append(i == 0 ? "\n" : " ").append(operation).append(change.nodeId(i));
        }
        directive("propose-conf-change " + id + input);
    }

    private static String typeOf(final Message message) {
        if (message instanceof Message.WithOrigin wrapped) {
            return typeOf(wrapped.message());
        } else if (message instanceof Message.VoteRequest) {
            return "MsgVote";
        } else if (message instanceof Message.VoteReply) {
            return "MsgVoteResp";
        } else if (message instanceof Message.Append || message instanceof Message.Stamped) {
            return "MsgApp";
        } else if (message instanceof Message.AppendReply) {
            return "MsgAppResp";
        } else if (message instanceof Message.Heartbeat) {
            return "MsgHeartbeat";
        } else if (message instanceof Message.HeartbeatReply) {
            return "MsgHeartbeatResp";
        } else if (message instanceof Message.TimeoutNow) {
            return "MsgTimeoutNow";
        }
        return message.getClass().getSimpleName();
    }

    private void comment(final String text) {
        lines.add("# " + text);
    }

    private void directive(final String text) {
        lines.add(text + "\n----\n");
    }
}
