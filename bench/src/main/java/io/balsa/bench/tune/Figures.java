package io.balsa.bench.tune;

/**
 * The results of a trial.
 *
 * @param commandsPerSecond commands answered per second in the closed loop
 * @param p50Ns median response time of the open loop, for information only
 * @param p99Ns 99th percentile of the response time of the open loop; 0 in older searches
 * @param p999Ns 99.9th percentile of the response time of the open loop
 * @param cpuMicrosPerCommand processor time of all nodes per command in the open loop
 */
public record Figures(double commandsPerSecond, long p50Ns, long p99Ns, long p999Ns, double cpuMicrosPerCommand) {}
