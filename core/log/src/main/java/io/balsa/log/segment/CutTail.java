package io.balsa.log.segment;

import java.nio.file.Path;

/**
 * Describes bytes that recovery removed from the end of the log. They looked like a write that a power cut had interrupted.
 *
 * @param file the last segment
 * @param offset offset of the cut in the file, in bytes
 * @param length number of removed bytes: from the offset to the last written byte
 * @param lastIndex index of the last entry kept
 * @param durableIndex index of the last entry known to be durable, at most {@code lastIndex}. Entries after this index may have
 *     been acknowledged, too; see {@link io.balsa.log}
 * @param heldEntries whether the removed bytes contained complete entries
 */
public record CutTail(Path file, int offset, int length, long lastIndex, long durableIndex, boolean heldEntries) {}
