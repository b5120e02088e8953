package io.balsa.bench.result;

import java.util.List;

/**
 * How long commands spent in each stage, saved as {@code stages.json}. The file exists only if the nodes recorded these times.
 *
 * @param schemaVersion version of the format, {@link #SCHEMA_VERSION}; increased when a field changes its meaning or is removed
 * @param loads the loads, in order of time, without loads that had too few sampled commands
 */
public record StagesRecord(int schemaVersion, List<StageRecord> loads) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;
}
