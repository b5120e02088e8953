package io.balsa.node.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.codec.EntryType;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.kv.KvStateMachine;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.network.Transport;
import io.balsa.node.replica.peers.LeaseLimits;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class StateProofTest {
    private static final Membership MEMBERS = Membership.ofVoters(1, 2, 3);
    private static final LogConfig SIZES = new LogConfig(LogConfig.MIN_SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES);
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);
    private static final long MAX_AGE_NS = 1_000;

    private final Raft follower = new Raft(RaftConfig.builder(1).build(), RecoveredState.empty(MEMBERS));
    private final Transport connected = (Transport) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Transport.class}, (proxy, method, arguments) -> true);

    @Test
    void shouldCoverAQueryOnlyWhenTheConfirmedIndexIsApplied() {
        try (DataDirectory directory =
                        DataDirectory.open(new SimDisk(), Path.of("/data"), 7, 1, 1, SIZES, MEMBERS.voters());
                SegmentedLog log = directory.openLog()) {
            log.append(1, 1, EntryType.NO_OP, EMPTY, 0, 0);
            log.force();
            final ApplyAgent apply = applierOf(log);
            final StateProof proof = new StateProof(() -> 0, follower, connected, apply, new LeaseLimits(0, 1), null);
            follower.onHeartbeat(2, 1, 0, 0);
            assertThat(proof.covers(apply.state(), MAX_AGE_NS, EMPTY, 0, 0)).isFalse();

            proof.onReady(Long.MAX_VALUE, 1);

            assertThat(proof.covers(apply.state(), MAX_AGE_NS, EMPTY, 0, 0)).isFalse();
            apply.onCommit(1);
            apply.doWork();
            assertThat(proof.covers(apply.state(), MAX_AGE_NS, EMPTY, 0, 0)).isTrue();
        }
    }

    private static ApplyAgent applierOf(final SegmentedLog log) {
        return new ApplyAgent(
                log.newCursor(),
                new KvStateMachine(),
                new SessionTable(0),
                (index, buffer, offset, length) -> {},
                new ReadQueue(ReadQueue.minCapacity(0), 0),
                new EgressRing(1 << 16),
                0,
                1,
                1024);
    }
}
