package io.balsa.log;

/**
 * Resources that a log uses.
 *
 * @param segments number of segment files, without the spare
 * @param hasSpare whether the file for the next segment exists
 * @param fileBytes size of the segment files, without the spare and without the sector checksums at the end of reused files
 * @param mappedSegments number of open and mapped files, including the spare
 * @param mappedBytes size of these mappings. This is address space; the kernel keeps only recently used parts in RAM
 * @param offHeapBytes memory outside the heap: the append buffer, the offset index and the buffers for reused files
 */
public record LogUsage(
        int segments, boolean hasSpare, long fileBytes, int mappedSegments, long mappedBytes, long offHeapBytes) {}
