package io.balsa.peers.ratis;

import io.balsa.bench.peers.system.PeerSetup;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** A node of Apache Ratis. This is the main class of its process. */
final class RatisNode {
    private RatisNode() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        // Followers append through the common pool. On two cores, the JDK would start a new thread for each of its
        // tasks.
        System.setProperty(
                "java.util.concurrent.ForkJoinPool.common.parallelism",
                Integer.toString(Math.max(2, Runtime.getRuntime().availableProcessors())));
        final int self = Integer.parseInt(arguments[0]);
        final PeerSetup setup = PeerSetup.parse(arguments);
        final RaftProperties settings = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(settings, List.of(setup.data(self).toFile()));
        GrpcConfigKeys.Server.setHost(settings, setup.host(self));
        GrpcConfigKeys.Server.setPort(settings, setup.port(self, RatisSystem.PORT));
        tune(settings);
        Rpc.setTimeoutMin(settings, millis(PeerSetup.ELECTION_TIMEOUT_MS));
        if (setup.killsNodes()) {
            Rpc.setTimeoutMax(settings, millis(2L * PeerSetup.ELECTION_TIMEOUT_MS));
        } else if (setup.groups() > 1) {
            tuneForGroups(settings);
        } else {
            keepFirstLeader(settings, self);
            // Each entry of the log takes some heap until a snapshot covers it.
            RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(settings, true);
        }
        final RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(arguments[0]))
                .setGroup(RatisSystem.group(setup, 0))
                .setProperties(settings)
                .setStateMachineRegistry(group -> new CountingMachine())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        server.start();
        for (int group = 1; group < setup.groups(); group++) {
            server.groupManagement(GroupManagementRequest.newAdd(
                    ClientId.randomId(), server.getId(), group, RatisSystem.group(setup, group), true));
        }
        Thread.currentThread().join();
    }

    /** The unsafe flush and the asynchronous flush stay off, because both may acknowledge an entry before it is synced. */
    private static void tune(final RaftProperties settings) {
        RaftServerConfigKeys.Write.setElementLimit(settings, 2 * RatisSystem.MAX_OUTSTANDING);
        RaftServerConfigKeys.Write.setByteLimit(settings, SizeInBytes.valueOf("1000MB"));
        // By default, each new commit index is written and synced as a further entry.
        Log.setLogMetadataEnabled(settings, false);
        // By default, one sync covers at most 128 entries.
        Log.setForceSyncNum(settings, RatisSystem.MAX_OUTSTANDING);
        // With their default sizes, these two caches would fill most of the heap.
        Log.setSegmentCacheNumMax(settings, 2);
        RaftServerConfigKeys.RetryCache.setExpiryTime(settings, RatisClient.ANSWER_TIMEOUT);
    }

    /** Each group has its own write buffer and cached segments. With their default sizes, a hundred groups would not fit into the memory. */
    private static void tuneForGroups(final RaftProperties settings) {
        Rpc.setTimeoutMin(settings, millis(PeerSetup.GROUPS_ELECTION_TIMEOUT_MS));
        Rpc.setTimeoutMax(settings, millis(2L * PeerSetup.GROUPS_ELECTION_TIMEOUT_MS));
        Log.Appender.setBufferByteLimit(settings, SizeInBytes.valueOf("512KB"));
        Log.setWriteBufferSize(settings, SizeInBytes.valueOf("1MB"));
        Log.setSegmentSizeMax(settings, SizeInBytes.valueOf("1MB"));
    }

    /** Prevents an election or a shutdown after each rest. The heartbeats keep their interval, which depends on the lowest timeout. */
    private static void keepFirstLeader(final RaftProperties settings, final int self) {
        final TimeDuration rest = millis(PeerSetup.LONGEST_REST.toMillis());
        Rpc.setTimeoutMax(settings, rest);
        Rpc.setSlownessTimeout(settings, rest);
        RaftServerConfigKeys.setCloseThreshold(settings, rest);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(settings, rest);
        // A node that loses its first election waits for the long timeout. So the nodes must not split their votes.
        final TimeDuration first = millis((2 + 5L * self) * PeerSetup.ELECTION_TIMEOUT_MS);
        Rpc.setFirstElectionTimeoutMin(settings, first);
        Rpc.setFirstElectionTimeoutMax(settings, first);
    }

    private static TimeDuration millis(final long ms) {
        return TimeDuration.valueOf(ms, TimeUnit.MILLISECONDS);
    }
}
