package io.balsa.faults.registers;

import io.balsa.backup.GroupBackups;
import io.balsa.backup.GroupSet;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.client.GroupClient;
import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.ReplicaReport;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.disk.FileDisk;
import io.balsa.faults.hard.GreedyClient;
import io.balsa.faults.hard.Term;
import io.balsa.faults.run.Fault;
import io.balsa.faults.run.GroupSubject;
import io.balsa.faults.run.HostOperator;
import io.balsa.faults.run.Patience;
import io.balsa.faults.run.Server;
import io.balsa.faults.run.Site;
import io.balsa.faults.run.SpareGroups;
import io.balsa.rig.Background;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.groups.RangeMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** {@code RaftHost}s whose groups split and move all the time. There is one host more than a group has replicas. */
public final class HostsSubject extends RegisterSubject implements GroupSubject {
    private static final long RETRY_MS = 200;
    private static final long PLACEMENT_MS = 5_000;
    private static final int SPARE_GROUPS = 12;
    /** Above the ids of all children. */
    private static final int FIRST_SPARE_ID = 100_000;

    private final HostOperator operator;
    private final HostClient splitter;
    private CompletableFuture<Void> moving = CompletableFuture.completedFuture(null);
    private volatile boolean isMoving = true;
    private int splits;
    private int spares;

    /** @param hasPlacement false if only an operator moves the replicas */
    public HostsSubject(final Site site, final boolean hasPlacement) {
        super(site, RegisterServer.HOST);
        operator = new HostOperator(site, hasPlacement);
        splitter = new HostClient(clientConfig);
        site.servers()
                .forEach(server -> ProcessSettings.addThoseOfHost(server.identity(), hasPlacement, site.isHard()));
    }

    @Override
    public void begin() {
        beginCalls();
        final SimRandom hosts = site.random("moves", 0);
        moving = Background.run(() -> {
            while (isMoving) {
                move(1 + hosts.below(site.servers().size()));
            }
        });
    }

    /** Creates the first groups on all hosts except the last one, and starts the callers. */
    void beginCalls() {
        Patience.insist(
                "the groups are created",
                () -> operator.admin()
                        .create(
                                0,
                                RangeMachine.FIRST_GROUPS,
                                IntStream.range(1, site.servers().size()).toArray()));
        work.add(splitter);
        work.add(new HostClient(clientConfig));
    }

    private void move(final int hostId) {
        try {
            Patience.letPass(operator.hasPlacement() ? PLACEMENT_MS : 0);
            operator.move(hostId);
            operator.survey();
        } catch (final ClientException expectedDuringFaults) {
            // The run fails if no move succeeds.
            Patience.letPass(RETRY_MS);
        }
    }

    @Override
    public int leaderId() {
        moving.getNow(null);
        return operator.leaderOf(0);
    }

    @Override
    public Map<Integer, Term> terms() {
        return operator.terms();
    }

    @Override
    public GreedyClient greedyClient(final int number) {
        final GroupClient client = GroupClient.open(clientConfig);
        return new GreedyCaller(client.group(number % RangeMachine.FIRST_GROUPS), client::close);
    }

    @Override
    public List<Fault> ownFaults() {
        return List.of(new Fault("lost disk", Fault.Reach.SERVER, this::wipe));
    }

    /** Any one disk may be lost, so the groups must have recovered from the loss before. They invite the emptied host. */
    private boolean wipe(final Server target, final long ms) throws IOException {
        awaitCopies();
        for (final Server server : site.servers()) {
            server.onRecovered();
        }
        target.wipe();
        Patience.letPass(ms);
        target.start(this);
        target.awaitStart();
        return true;
    }

    /**
     * Waits until each group has had all its copies once. Under hard conditions, some group is always moving. A replica whose state machine
     * lags has its copy, and a disk may be lost beside it.
     */
    private void awaitCopies() {
        final Set<Integer> recovered = new HashSet<>();
        Patience.await("each group has had all its copies", () -> {
            final HostSurvey survey = operator.survey();
            survey.groups().forEach((groupId, replicas) -> {
                if (survey.silentHosts().isEmpty()
                        && survey.problemOf(groupId, Set.of()).isEmpty()
                        && replicas.stream()
                                .map(ReplicaReport::impairment)
                                .allMatch(found ->
                                        found == null || found.cause() == Impairment.Cause.SLOW_STATE_MACHINE)) {
                    recovered.add(groupId);
                }
            });
            return recovered.containsAll(survey.groups().keySet())
                            && survey.silentHosts().isEmpty()
                    ? ""
                    : HostOperator.problemOf(survey);
        });
    }

    private void awaitHealth() {
        Patience.await("all groups are healthy", () -> HostOperator.problemOf(operator.survey()));
    }

    /** The registers allow only so many splits. They are spread over the run, and each comes right before a fault. */
    @Override
    public void beforeFault(final Fault fault, final double share) throws IOException {
        super.beforeFault(fault, share);
        while (splits < share * RangeMachine.REGISTERS) {
            split(random.below(RangeMachine.REGISTERS));
        }
    }

    void split(final int register) {
        splitter.split(register, ++splits);
    }

    @Override
    public Map<String, Long> counts() {
        return Map.of(
                "calls", work.answered(),
                "splits", Math.max(0, operator.groupsBelow(FIRST_SPARE_ID) - RangeMachine.FIRST_GROUPS),
                "moves", operator.moves());
    }

    @Override
    public HostOperator operator() {
        return operator;
    }

    @Override
    public void stopMoves() {
        if (isMoving) {
            isMoving = false;
            moving.join();
            operator.endMoves();
        }
    }

    @Override
    public SpareGroups addGroups() {
        final int firstId = FIRST_SPARE_ID + spares;
        final int[] hostIds =
                site.servers().stream().mapToInt(Server::id).limit(3).toArray();
        Patience.insist("spare groups are created", () -> operator.admin().create(firstId, SPARE_GROUPS, hostIds));
        final List<Integer> ids =
                IntStream.range(firstId, firstId + SPARE_GROUPS).boxed().toList();
        spares += SPARE_GROUPS;
        return new SpareGroups(ids, () -> ids.forEach(this::remove));
    }

    /** A removal needs all voters. So a dead voter must leave the group first, unless placement replaces it. */
    private void remove(final int groupId) {
        if (!operator.hasPlacement()) {
            final HostSurvey survey = operator.survey();
            final ClientConfig group = ClientConfig.builder()
                    .members(site.clientAddresses())
                    .group(groupId)
                    .build();
            survey.groups().getOrDefault(groupId, List.of()).stream()
                    .limit(1)
                    .flatMap(leader -> leader.voters().stream())
                    .filter(hostId -> !survey.hosts().containsKey(hostId))
                    .forEach(hostId -> ClusterChange.send(group, ClusterOperation.REMOVE, hostId));
        }
        operator.admin().remove(groupId, 1);
    }

    @Override
    public void awaitSplit() {
        final Set<Integer> before = operator.survey().groups().keySet();
        Patience.await("a group splits", () -> {
            split(splitter.sharingRegister());
            Patience.letPass(RETRY_MS);
            return before.containsAll(operator.survey().groups().keySet()) ? "groups=" + before : "";
        });
    }

    @Override
    public void backUp(final Path folder) {
        GroupBackups.of(ClientConfig.of(site.clientAddresses()), line -> {}).create(folder);
        final Set<Integer> saved =
                GroupSet.verify(new FileDisk(), folder, line -> {}).files().keySet();
        final Set<Integer> stored = HostOperator.storedIds(operator.survey());
        SimViolation.require(saved.equals(stored), "backup", "saved groups=%s, expected=%s", saved, stored);
    }

    @Override
    public void finish() {
        stopMoves();
        awaitHealth();
        super.finish();
    }

    @Override
    public void close() {
        isMoving = false;
        splitter.close();
        super.close();
    }
}
