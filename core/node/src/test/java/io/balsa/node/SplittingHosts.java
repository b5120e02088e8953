package io.balsa.node;

import static io.balsa.node.CountingMachine.countOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.JournaledMachine;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.disk.FileDisk;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.node.replica.requests.ClientRequests;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Spin;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Base of the tests in which group 0 starts with 100 coins, and splits. */
abstract class SplittingHosts {
    @RegisterExtension
    final CapturedLog events = new CapturedLog("io.balsa.node");

    private final Map<List<Integer>, PurseMachine> purses = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    TestHosts hosts;
    GroupClient client;
    int snapshotEntries = 100_000;
    int tickMs = 10;
    volatile boolean writesParts = true;
    volatile boolean failsParts;
    volatile long commandNs;
    volatile BiConsumer<Integer, Integer> beforeMachine = (hostId, groupId) -> {};

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, hosts);
        assertThat(purses.values()).noneMatch(purse -> purse.hasOpenPart);
    }

    void splitWithoutHost3() {
        hosts.stop(3);
        Spin.join(send(0, Kind.SPLIT, 1));
        shortenLog(0, 1, 2);
    }

    boolean mayVote(final int hostId, final int groupId) {
        return hosts.host(hostId).find(groupId).replica().raft().status().mayVote();
    }

    /** Sends commands until these hosts have deleted all earlier entries. */
    void shortenLog(final int groupId, final int... hostIds) {
        final long index = hosts.leader(groupId).status().lastIndex();
        Spin.until(() -> countOf(send(groupId, Kind.ADD, 0)) > 0
                && IntStream.of(hostIds)
                        .allMatch(id -> hosts.host(id).group(groupId).status().firstIndex() > index + 1));
    }

    void start(final int hostCount, final boolean isOnDisk) {
        hosts = new TestHosts(
                directory,
                hostCount,
                (hostId, groupId) -> {
                    beforeMachine.accept(hostId, groupId);
                    final PurseMachine purse = new PurseMachine();
                    purse.writesParts = writesParts;
                    purse.failsParts = failsParts;
                    purse.commandNs = commandNs;
                    purses.put(List.of(hostId, groupId), purse);
                    return isOnDisk ? new JournaledMachine<>(purse, new FileDisk()) : purse;
                },
                config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, snapshotEntries)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                        .set(NodeSetting.HOST_LOOPS, 2)
                        .set(NodeSetting.TICK_MS, tickMs)
                        .adminUsers("*"));
        hosts.create(IntStream.of(0), IntStream.rangeClosed(1, hostCount).toArray());
        client = GroupClient.open(hosts.clientAddresses());
        Spin.join(send(0, Kind.ADD, 100));
    }

    HostAdmin admin() {
        return HostAdmin.of(
                ClientConfig.builder().members(hosts.clientAddresses()).build());
    }

    /** Stops a host, and empties its disk. */
    void wipe(final int hostId) {
        hosts.kill(hostId);
        IoUtil.delete(directory.resolve("host-" + hostId).toFile(), false);
    }

    /** Waits until a replica has applied all that its leader has now. */
    void catchUp(final int hostId, final int groupId) {
        Spin.join(send(groupId, Kind.ADD, 0));
        final long index = hosts.leader(groupId).status().lastIndex();
        Spin.until(() -> hosts.host(hostId).find(groupId) != null
                && hosts.host(hostId).group(groupId).status().appliedIndex() >= index);
    }

    PurseMachine purse(final int hostId, final int groupId) {
        return purses.get(List.of(hostId, groupId));
    }

    /** Returns a state machine, and stops keeping it on the heap. */
    WeakReference<PurseMachine> releasePurse(final int hostId, final int groupId) {
        return new WeakReference<>(purses.remove(List.of(hostId, groupId)));
    }

    CompletableFuture<byte[]> send(final int groupId, final Kind kind, final int number) {
        return client.group(groupId).commandAsync(PurseMachine.command(kind, number));
    }

    /** Sends a command that gets no mark for a verdict, like those in old logs. */
    CompletableFuture<byte[]> sendUnmarked(final int groupId, final Kind kind, final int number) {
        Spin.join(send(groupId, Kind.ADD, 0));
        stopMarks(hosts.host(hosts.leader(groupId).status().leaderId()), groupId);
        return send(groupId, kind, number);
    }

    /** Makes a replica append its commands without a mark, until it restarts. */
    static void stopMarks(final RaftHost host, final int groupId) {
        assertThat(host.find(groupId).replica())
                .extracting("requests", InstanceOfAssertFactories.type(ClientRequests.class))
                .actual()
                .markCommands(false);
    }

    long coins(final int groupId) {
        return countOf(client.group(groupId).queryAsync(new byte[1]));
    }
}
