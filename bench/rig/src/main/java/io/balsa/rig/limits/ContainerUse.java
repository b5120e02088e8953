package io.balsa.rig.limits;

/**
 * What the processes of a {@link Container} have used since it was opened.
 *
 * @param peakMemoryBytes the most anonymous memory that was seen; unlike the page cache, the kernel cannot take it back
 * @param memoryKills processes that were killed for their memory
 * @param throttledNs time in which threads have waited for their quota, on all processors together
 */
public record ContainerUse(long peakMemoryBytes, long memoryKills, long throttledNs) {}
