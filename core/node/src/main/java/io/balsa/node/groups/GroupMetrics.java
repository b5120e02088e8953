package io.balsa.node.groups;

import static io.balsa.node.host.NodeMetrics.sum;

import io.balsa.apply.ApplyThread;
import io.balsa.apply.call.CallScratch;
import io.balsa.client.Impairment;
import io.balsa.consensus.Role;
import io.balsa.monitoring.Metric;
import io.balsa.node.NodeStatus;
import io.balsa.node.host.Host;
import io.balsa.node.host.NodeMetrics;
import io.balsa.node.replica.Replica;
import io.balsa.node.status.PublishedStatus.Figure;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists the metrics of a host with groups. They are sums, so their number does not grow with the groups. */
final class GroupMetrics {
    private final NodeMetrics metrics;
    private final Groups groups;

    private GroupMetrics(final NodeMetrics metrics, final Groups groups) {
        this.metrics = metrics;
        this.groups = groups;
    }

    static List<Metric> of(final Host host, final NodeStatus process, final Groups groups) {
        final NodeMetrics metrics = new NodeMetrics(host);
        final List<CallScratch> threads = Stream.concat(
                        host.loops().stream()
                                .map(loop -> loop.services().applyMemory().scratch()),
                        host.applyThreads().stream().map(ApplyThread::scratch))
                .toList();
        final GroupMetrics own = new GroupMetrics(metrics, groups);
        own.addGroups();
        own.addProblems(host.config().nodeId());
        metrics.addRequests(sum(threads, CallScratch::commandCount), sum(threads, CallScratch::queryCount));
        metrics.addService(() -> groups.total(Groups.Total.EXCEPTIONS), () -> groups.total(Groups.Total.MISSED_EVENTS));
        metrics.addStorage(groups::running);
        return metrics.complete(process);
    }

    private void addGroups() {
        metrics.gauge(
                "balsa_groups",
                "Groups that have a replica on this host.",
                () -> groups.all().count());
        metrics.gauge(
                "balsa_groups_failed",
                "Groups whose replica has stopped after an error. The event log says why.",
                () -> groups.all().filter(group -> group.failure() != null).count());
        metrics.gauge(
                "balsa_groups_awake",
                "Groups that do not rest, and so use processor time.",
                sum(groups.loops(), GroupLoop::awakeCount));
        metrics.counter(
                "balsa_group_turns_total",
                "How often a loop has run the steps of a replica.",
                sum(groups.loops(), loop -> loop.replicas().turnCount()));
        metrics.counter(
                "balsa_group_core_inputs_total",
                "Messages and syncs that only the consensus core of a replica has handled, without a turn.",
                sum(groups.loops(), loop -> loop.replicas().drainCount()));
        count("balsa_groups_led", "Groups that this host leads.", HostedGroup::leads);
        metrics.counter(
                "balsa_group_elections_won_total",
                "How often this host has become the leader of a group.",
                () -> groups.total(Groups.Total.ELECTIONS));
        metrics.counter(
                "balsa_channels_shed_total",
                "How often a client had to send its requests again, because too many were waiting for one group.",
                sum(groups.loops(), GroupLoop::shedCount));
        metrics.gauge(
                "balsa_log_collecting",
                "Shared logs whose older part is being freed.",
                sum(groups.loops(), loop -> loop.log().isCollecting() ? 1 : 0));
        metrics.counter(
                "balsa_log_collections_total",
                "How often the older part of a shared log was freed.",
                sum(groups.loops(), loop -> loop.log().collections()));
    }

    private void addProblems(final int nodeId) {
        metrics.gauge(
                "balsa_groups_without_leader",
                "Groups of which this host is a member, but knows no leader. Includes those whose replicas have all stopped.",
                () -> groups.all()
                        .filter(group -> group.lacksLeader() || group.hasStoppedEverywhere())
                        .count());
        metrics.gauge(
                "balsa_groups_lacking_voter",
                "Groups that this host leads, and of which a voter is stopped, missing or silent.",
                () -> groups.all()
                        .filter(group -> group.status().role() == Role.LEADER
                                && group.failure() == null
                                && group.lacksVoter(nodeId))
                        .count());
        count(
                "balsa_groups_rejecting_writes",
                "Groups that this host leads, and whose writes fail. /readyz says why.",
                replica -> replica.status().failsWrites());
        final Supplier<Stream<Impairment>> impairments =
                () -> groups.all().flatMap(group -> Stream.ofNullable(group.impairment()));
        metrics.gauge(
                "balsa_groups_impaired",
                "Replicas on this host that cannot serve; the status names the causes.",
                () -> impairments.get().count());
        metrics.addImpairments(impairments);
        count(
                "balsa_groups_state_differs",
                "Groups in which the state of another member differs from that of this host.",
                replica -> replica.counters().differentStates() > 0);
        count(
                "balsa_groups_snapshot_failed",
                "Groups whose last snapshot has failed. The event log says why.",
                replica -> replica.status().get(Figure.FAILED_SNAPSHOT_INDEX)
                        > replica.status().get(Figure.SNAPSHOT_INDEX));
    }

    private void count(final String name, final String help, final Predicate<Replica> test) {
        metrics.gauge(name, help, () -> groups.running().filter(test).count());
    }
}
