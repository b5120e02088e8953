package io.balsa.log.shared;

import io.balsa.log.segment.EntryBytes;
import io.balsa.log.segment.QueuedLog;
import java.nio.file.Path;

/**
 * The parts of a shared log that all its groups use.
 *
 * @param ranges reads for messages and copies
 * @param entry reads for cursors
 */
record LogParts(
        Path directory,
        QueuedLog log,
        SyncQueue syncs,
        RecordWriter writer,
        EntryBytes source,
        EntryReader ranges,
        CursorEntry entry) {}
