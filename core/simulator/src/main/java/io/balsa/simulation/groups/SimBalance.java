package io.balsa.simulation.groups;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.BalancePlan;
import io.balsa.client.hosts.BalanceStep;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostPage;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.fault.Effect;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * One round of {@code balance} or {@code drain}, with the real plan and the real calls. The steps are slow, so the plan is often outdated.
 *
 * <p>Threading: one thread.
 */
final class SimBalance {
    private static final double STEP_NS = 150_000_000;

    private final SimCluster cluster;
    private final GroupTable groups;
    private final SimRandom random;
    private boolean isStopped;

    SimBalance(final SimCluster cluster, final GroupTable groups) {
        this.cluster = cluster;
        this.groups = groups;
        random = cluster.random("balance", 0);
    }

    /** @param leaving the hosts to drain */
    void start(final Set<Integer> leaving) {
        final HostCall list = new HostCall.ListReplicas(0, CallFrame.MAX_COUNT);
        final List<HostStatus> hosts = cluster.machines().stream()
                .flatMap(machine -> Stream.ofNullable(machine.host()))
                .map(host -> HostPage.decode("", host.ask(list).join().body()))
                .toList();
        new BalancePlan(new HostSurvey(hosts, List.of()), leaving, leaving.isEmpty())
                .steps()
                .forEach(steps -> proceed(steps.iterator()));
    }

    void stop() {
        isStopped = true;
    }

    private void proceed(final Iterator<BalanceStep> steps) {
        cluster.scheduler().after(random.exponential(STEP_NS), () -> {
            if (steps.hasNext() && !isStopped) {
                take(steps.next(), steps);
            }
        });
    }

    private void take(final BalanceStep step, final Iterator<BalanceStep> next) {
        final CompletableFuture<Void> unused = groups.get(step.call().groupId())
                .on(step.hostId())
                .call(step.call())
                .thenAccept(isDone -> {
                    if (isDone) {
                        if (step.call().operation() == CallFrame.Operation.REPLACE) {
                            cluster.effects().on(Effect.VOTER_BALANCED);
                        }
                        proceed(next);
                    }
                });
    }
}
