package io.balsa.bench.jmh;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The display order of benchmarks. It is the order of the table in {@link io.balsa.bench.jmh}, which starts with the stages that a command
 * passes through.
 */
public final class PathOrder {
    /** Matches the names of the benchmarks that measure commands and queries in steady state. These benchmarks must not allocate. */
    public static final String STEADY = "\\.(CodecBenchmark|LogAppendBenchmark|LogReadBenchmark|ProposeCommitBenchmark"
            + "|ReplicatedEntryBenchmark|IdleGroupBenchmark|QuorumBenchmark|RingBenchmark|PeerMessageBenchmark"
            + "|SessionTableBenchmark|ApplyBenchmark|ReadIndexBenchmark|TransportBenchmark)\\.";

    private static final Pattern STEADY_NAME = Pattern.compile(STEADY);

    /** The classes in display order. The list also names each method that is shown separately from its class. */
    private static final List<String> PLACES = List.of(
            "RingBenchmark",
            "SharedRingBenchmark",
            "ProposeCommitBenchmark",
            "QuorumBenchmark",
            "CodecBenchmark",
            "LogAppendBenchmark",
            "SyncBenchmark",
            "WriteWayBenchmark",
            "PeerMessageBenchmark",
            "TransportBenchmark",
            "LogReadBenchmark",
            "SessionTableBenchmark",
            "ApplyBenchmark",
            "KvPutBenchmark",
            "RingBenchmark.egress",
            "WholeClusterBenchmark",
            "SubmitBenchmark",
            "GroupsBenchmark",
            "ReadIndexBenchmark",
            "ReadModeBenchmark",
            "DurableRequestBenchmark",
            "TimerBenchmark",
            "EventBenchmark",
            "ElectionBenchmark",
            "IdleGroupBenchmark",
            "KvRequestBenchmark",
            "KvHistoryBenchmark",
            "KvSnapshotBenchmark",
            "LogRecoveryBenchmark",
            "ReplicatedEntryBenchmark",
            "RawNodeBenchmark",
            "RaftRsBenchmark",
            "RaftRsProposeBenchmark",
            "RaftRsReadyBenchmark");

    private PathOrder() {}

    /**
     * Returns whether a benchmark's name matches {@link #STEADY}. Other benchmarks, such as an election or a recovery, may
     * allocate.
     *
     * @param benchmark class and method
     */
    public static boolean isSteady(final String benchmark) {
        return STEADY_NAME.matcher("." + benchmark).find();
    }

    /**
     * Returns the position of a benchmark in the display order. Benchmarks of one class have the same position. Unknown benchmarks, such as
     * those of an older version, come last.
     *
     * @param benchmark class and method
     */
    public static int of(final String benchmark) {
        final int own = PLACES.indexOf(benchmark);
        final int place = own < 0 ? PLACES.indexOf(benchmark.substring(0, Math.max(0, benchmark.indexOf('.')))) : own;
        return place < 0 ? PLACES.size() : place;
    }
}
