package io.balsa.bench.profiling;

import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Recording;
import io.balsa.compare.flames.Stacks;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The samples of a node under load.
 *
 * @param role role of the node: {@code leader} or {@code follower}
 * @param nodeId id of the node
 * @param event sampled event
 * @param recording file with the samples
 * @param commits send and answer times of each command; null if other machines sent the load
 * @param clockAheadNs how far the clock of the samples is ahead of the clock of the commands
 * @param clusterCompilerShare the compilers' share of the processor time of all nodes; null if it is unknown
 */
public record NodeSamples(
        String role,
        int nodeId,
        ProfileEvent event,
        Path recording,
        @Nullable CommitTimes commits,
        long clockAheadNs,
        @Nullable Double clusterCompilerShare) {
    /**
     * A stack frame that identifies an agent thread. The agent threads do all the work of a node. Other threads only wait for the node to
     * end.
     */
    private static final String AGENT = "org/agrona/concurrent/AgentRunner.";

    /**
     * Returns all samples. For wall-clock time, only the samples of the agent threads are included, because most threads of a JVM only
     * wait.
     *
     * @throws IOException if the recording cannot be read
     */
    public Stacks all() throws IOException {
        return ofAgents(Recording.read(recording, event));
    }

    /**
     * Returns the samples taken while one of the slowest commits was in progress.
     *
     * @throws IOException if the recording cannot be read
     */
    public Stacks during(final CommitTimes.Tail tail) throws IOException {
        return ofAgents(
                Recording.read(recording, event, timeNs -> tail.intervals().contains(timeNs - clockAheadNs)));
    }

    /** Returns the compiler's share of the processor time; null if it is unknown. Only samples of that time show the node's own. */
    @Nullable
    Double compilerShare() throws IOException {
        return event == ProfileEvent.CPU ? Double.valueOf(FlameSummary.compilerShare(all())) : clusterCompilerShare;
    }

    private Stacks ofAgents(final Stacks stacks) {
        return event == ProfileEvent.WALL ? stacks.having(stack -> stack.contains(AGENT)) : stacks;
    }
}
