package io.balsa.peers.aeron;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.balsa.bench.peers.system.PeerSetup;
import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.agrona.concurrent.NoOpLock;

/** A node of Aeron Cluster. This is the main class of its process. */
final class AeronNode {
    /**
     * Aeron's sync level for durable runs. At this level, Aeron syncs the data and the length of a file before it reports the data as
     * recorded. Level 0 leaves syncing to the operating system.
     */
    private static final int SYNC_DATA = 1;

    private final PeerSetup setup;
    private final int node;
    private final String buffers;
    private final String anyPort;
    /**
     * Folder of the mark files, by which Aeron recognizes a running node. The folder is in memory, and a node's process deletes it at
     * startup.
     */
    private final File marks;

    private final File clusterFolder;
    private final int syncLevel;

    private AeronNode(final PeerSetup setup, final int node) {
        this.setup = setup;
        this.node = node;
        anyPort = "aeron:udp?endpoint=" + setup.host(node) + ":0";
        buffers = setup.buffers().resolve("node-" + node).toString();
        marks = setup.buffers().resolve("marks-" + node).toFile();
        clusterFolder = setup.data(node).resolve("cluster").toFile();
        syncLevel = setup.durable() ? SYNC_DATA : 0;
    }

    public static void main(final String[] arguments) throws InterruptedException {
        final AeronNode self = new AeronNode(PeerSetup.parse(arguments), Integer.parseInt(arguments[0]));
        AeronSystem.allowRests(self.setup);
        IoUtil.delete(self.marks, true);
        final Archive.Context archive = self.archive();
        final AeronArchive.Context archiveClient = self.archiveClient(archive);
        ClusteredMediaDriver.launch(self.mediaDriver(), archive, self.consensus(archiveClient));
        ClusteredServiceContainer.launch(self.service(archiveClient));
        Thread.currentThread().join();
    }

    private MediaDriver.Context mediaDriver() {
        return new MediaDriver.Context()
                .aeronDirectoryName(buffers)
                .dirDeleteOnStart(true)
                .counterValuesBufferLength(AeronSystem.COUNTER_BYTES)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(AeronSystem.idle());
    }

    private Archive.Context archive() {
        return new Archive.Context()
                .aeronDirectoryName(buffers)
                .archiveDir(setup.data(node).resolve("archive").toFile())
                .markFileDir(marks)
                .controlChannel("aeron:udp?endpoint=" + setup.address(node, AeronSystem.ARCHIVE_PORT))
                .localControlChannel("aeron:ipc?term-length=64k")
                .replicationChannel(anyPort)
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(AeronSystem::idle)
                .fileSyncLevel(syncLevel)
                .catalogFileSyncLevel(syncLevel)
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel(anyPort));
    }

    private AeronArchive.Context archiveClient(final Archive.Context archive) {
        return new AeronArchive.Context()
                .lock(NoOpLock.INSTANCE)
                .aeronDirectoryName(buffers)
                .controlRequestChannel(archive.localControlChannel())
                .controlRequestStreamId(archive.localControlStreamId())
                .controlResponseChannel(archive.localControlChannel());
    }

    private ConsensusModule.Context consensus(final AeronArchive.Context archiveClient) {
        final ConsensusModule.Context consensus = new ConsensusModule.Context()
                .clusterMemberId(node)
                .maxConcurrentSessions(
                        Math.max(ConsensusModule.Configuration.MAX_CONCURRENT_SESSIONS_DEFAULT, 2 * setup.clients()))
                .clusterMembers(
                        IntStream.range(0, setup.nodes()).mapToObj(this::member).collect(Collectors.joining("|")))
                .clusterDir(clusterFolder)
                .markFileDir(marks)
                .archiveContext(archiveClient.clone())
                .ingressChannel("aeron:udp")
                .replicationChannel(anyPort)
                .fileSyncLevel(syncLevel)
                .idleStrategySupplier(AeronSystem::idle);
        if (setup.killsNodes()) {
            final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(PeerSetup.ELECTION_TIMEOUT_MS);
            consensus
                    .leaderHeartbeatTimeoutNs(timeoutNs)
                    .leaderHeartbeatIntervalNs(timeoutNs / 10)
                    .electionTimeoutNs(timeoutNs)
                    .electionStatusIntervalNs(timeoutNs / 10);
        }
        return consensus;
    }

    private String member(final int member) {
        return String.join(
                ",",
                Integer.toString(member),
                setup.address(member, AeronSystem.INGRESS_PORT),
                setup.addressFor(node, member, AeronSystem.CONSENSUS_PORT),
                setup.addressFor(node, member, AeronSystem.LOG_PORT),
                setup.address(member, AeronSystem.CATCHUP_PORT),
                setup.address(member, AeronSystem.ARCHIVE_PORT));
    }

    private ClusteredServiceContainer.Context service(final AeronArchive.Context archiveClient) {
        return new ClusteredServiceContainer.Context()
                .aeronDirectoryName(buffers)
                .archiveContext(archiveClient.clone())
                .clusterDir(clusterFolder)
                .markFileDir(marks)
                .clusteredService(new CountingService())
                .idleStrategySupplier(AeronSystem::idle);
    }
}
