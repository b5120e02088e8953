package io.balsa.node.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.HostStatus;
import io.balsa.client.ReplicaReport;
import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk.Answer;
import io.balsa.client.hosts.HostPage;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.disk.FileDisk;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.host.PartSettings;
import io.balsa.node.replica.peers.HostWire;
import io.balsa.node.replica.peers.PlacementMessages;
import io.balsa.node.settings.PlacementConfig;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Host 1 acts, and has so many groups that its claim is shorter than the time between surveys. Hosts 2 and 3 are empty. */
@Slow
class ActingHostTest {
    private static final int GROUPS = 14_000;
    private static final int LOOK_MS = 100;
    private static final int SHORTEST_SURVEY_LOOKS = 2 * PlacementConfig.LOOKS_PER_ELECTION;

    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final Queue<Runnable> worker = new ArrayDeque<>();
    private final Set<Integer> silentIds = new HashSet<>();
    private final HostWatch watch =
            new HostWatch(1, () -> new int[] {1, 2, 3}, id -> !silentIds.contains(id), id -> false, 4_000);
    private PeerCalls calls;
    private MarkFile marks;
    private ActingHost acting;
    private boolean hasWorker = true;
    private long claimLeftMs;
    private int steps;

    @BeforeEach
    void start(@TempDir final Path directory) {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(1)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", 7_000, 8_000))
                .dataDirectory(directory)
                .set(NodeSetting.PLACEMENT_REPLACE_MS, 4_000)
                .build();
        marks = new MarkFile(new FileDisk(), directory, task -> {});
        final HostWire wire = new HostWire() {
            @Override
            public boolean reaches(final int hostId) {
                return hostId != 1 && silentIds.isEmpty();
            }

            @Override
            public void send(final int hostId, final long callId, final int status, final byte[] body) {
                loop.add(() -> calls.onMessage(
                        hostId, callId, ResponseStatus.OK.code(), answer(hostId, HostCall.decode(body))));
            }
        };
        calls = new PeerCalls(PartSettings.placementConfig(config), wire, watch::knownIds, loop::add, 0);
        calls.answerWith(
                (callerId, call) -> CompletableFuture.completedFuture(new Answer(ResponseStatus.OK, answer(1, call))));
        acting = new ActingHost(
                PartSettings.placementConfig(config),
                calls,
                watch,
                marks,
                () -> Inventory.EMPTY,
                loop::add,
                worker::add);
    }

    @Test
    void shouldKeepItsClaimUntilItSpreadsAndStopSpreadingWhenAHostFallsSilent() {
        lookUntil(1_000, () -> {
            assertThat(claimLeftMs).as("the claim").isPositive();
            return steps > 0;
        });

        silentIds.add(2);
        final int stepsBefore = steps;
        lookUntil(SHORTEST_SURVEY_LOOKS, () -> acting.activity().startsWith("waits for the silent host 2"));

        assertThat(steps).isEqualTo(stepsBefore);
    }

    @Test
    void shouldLetItsClaimRunOutWhileItsWorkerHangs() {
        hasWorker = false;

        lookUntil(1_000, () -> claimLeftMs < 0);

        assertThat(worker).hasSize(1);
    }

    @Test
    void shouldGoOnSoonAfterAPause() {
        setPause(true);
        lookUntil(1, () -> acting.activity().equals(PlacementPolicy.PAUSED));

        setPause(false);

        assertThat(acting.activity()).isEqualTo("surveys the hosts");
        lookUntil(SHORTEST_SURVEY_LOOKS, () -> acting.activity().startsWith("watches"));
    }

    private void setPause(final boolean isSet) {
        final CompletableFuture<Void> unused = marks.merge(marks.get().with(PlacementMarks.PAUSE, isSet), id -> true);
    }

    private void lookUntil(final int mostLooks, final BooleanSupplier isDone) {
        int looks = 0;
        do {
            assertThat(++looks).as(acting.activity()).isLessThanOrEqualTo(mostLooks);
            claimLeftMs -= LOOK_MS;
            watch.look(LOOK_MS, marks.get());
            acting.look();
            while (!loop.isEmpty() || (hasWorker && !worker.isEmpty())) {
                (loop.isEmpty() ? worker : loop).remove().run();
            }
        } while (!isDone.getAsBoolean());
    }

    private byte[] answer(final int hostId, final HostCall call) {
        if (call instanceof HostCall.ListReplicas list) {
            final List<ReplicaReport> replicas = IntStream.range(call.groupId(), hostId == 1 ? GROUPS : 0)
                    .limit(list.count())
                    .mapToObj(
                            id -> new ReplicaReport(id, 1, 1, 1, 1, 1, 1, List.of(1), List.of(), false, List.of(1), ""))
                    .toList();
            return HostPage.encode(
                    new HostStatus(hostId, "", 0, 60_000, 0, replicas), PlacementMessages.MAX_BODY_BYTES);
        }
        if (!(call instanceof HostCall.Mark claim)) {
            steps++;
        } else if (hostId == 2) {
            claimLeftMs = claim.actingMs();
        }
        return PlacementMarks.NONE.encode();
    }
}
