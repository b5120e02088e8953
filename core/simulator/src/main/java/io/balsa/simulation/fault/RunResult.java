package io.balsa.simulation.fault;

import io.balsa.simulation.SimViolation;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run.
 *
 * @param violation violated property, or null
 * @param hash hash of all events; equal runs have equal hashes
 * @param simulatedNs length of the run in simulated time
 * @param messages number of messages between nodes, and between clients and nodes, including requests, answers and pings
 * @param answered number of answered operations
 * @param ledTerms number of terms with a leader
 * @param committedIndex last entry known to be committed
 * @param effects effects that occurred
 */
public record RunResult(
        @Nullable SimViolation violation,
        long hash,
        long simulatedNs,
        long messages,
        long answered,
        int ledTerms,
        long committedIndex,
        Effects effects) {}
