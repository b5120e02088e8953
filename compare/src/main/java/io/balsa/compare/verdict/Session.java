package io.balsa.compare.verdict;

import java.util.Map;

/**
 * The results of a session, which is a measurement of one commit at one time.
 *
 * @param commit full hash
 * @param figures the measured values; each has the name {@code KEY.FIGURE}, made of the benchmark's key and {@link Quantity#figure}
 */
public record Session(String commit, Map<String, Double> figures) {}
