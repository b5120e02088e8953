package io.balsa.log.shared;

import io.balsa.log.SyncPolicy;
import io.balsa.log.format.LogConfig;

/**
 * The settings of a shared log.
 *
 * @param budgetBytes length at which the log frees its older half
 */
public record SharedLogConfig(LogConfig log, SyncPolicy policy, long budgetBytes) {}
