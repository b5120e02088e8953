package io.balsa.archive;

import java.nio.file.Path;
import java.util.List;

/**
 * The result of {@link ArchiveCheck} for the folder of one node.
 *
 * @param folder the folder
 * @param owner the log that the folder contains; its cluster id is 0 if no file can be read
 * @param spans the states that can be restored, oldest first
 * @param problems one line for each damaged file and each gap
 * @param highestIndex highest index that was ever archived, as far as known. If entries are damaged or cannot be replayed, this index is beyond
 *     the last span
 * @param bytes total length of the files in the folder
 */
public record ArchiveReport(
        Path folder,
        ArchiveOwner owner,
        List<ArchiveSpan> spans,
        List<String> problems,
        long highestIndex,
        long bytes) {
    /** Copies the lists. */
    public ArchiveReport {
        spans = List.copyOf(spans);
        problems = List.copyOf(problems);
    }
}
