package io.balsa.log.segment;

import java.util.function.Consumer;

/**
 * A scenario of operations on a log, which tests interrupt in many ways. Each segment contains 11 entries of 1000 bytes, or 7 if its file
 * is reused.
 */
enum LogScenario {
    APPEND_AND_ROLL(LogScenario::appendAndRoll),
    CUT_WITHIN_A_SEGMENT(LogScenario::cutWithinASegment),
    CUT_ACROSS_SEGMENTS(LogScenario::cutAcrossSegments),
    COMPACT(LogScenario::compactTwice),
    REUSE(LogScenario::useFilesAgain),
    CUT_BACK_FROM_A_REUSED_FILE(LogScenario::cutBackFromAReusedFile),
    LONG_ENTRIES(LogScenario::outgrowSegments),
    RESET(LogScenario::resetThreeTimes),
    RESET_WHEN_EMPTY(LogScenario::resetWhenEmpty);

    private final Consumer<PromisedLog> steps;

    LogScenario(final Consumer<PromisedLog> steps) {
        this.steps = steps;
    }

    void run(final PromisedLog log) {
        steps.accept(log);
    }

    private static void appendAndRoll(final PromisedLog log) {
        for (int i = 0; i < 12; i++) {
            log.append(3, 1 + i / 4, 700 + i);
            log.force();
            log.prepare();
        }
    }

    private static void cutWithinASegment(final PromisedLog log) {
        log.append(3, 1, 1000);
        log.append(6, 2, 1000);
        log.force();
        log.truncate(4);
        // A lower term than the removed entry, and the same length: an old entry after it would look like its
        // successor.
        log.append(2, 1, 1000);
        log.force();
        log.append(2, 3, 1000);
        log.force();
    }

    private static void cutAcrossSegments(final PromisedLog log) {
        log.append(40, 2, 1000);
        log.force();
        log.prepareAll();
        log.truncate(7);
        log.append(3, 2, 1000);
        log.force();
        log.append(20, 3, 1000);
        log.force();
    }

    private static void compactTwice(final PromisedLog log) {
        log.append(30, 1, 1000);
        log.force();
        log.compact(24);
        log.prepareAll();
        log.append(20, 2, 1000);
        // The removal of the prefix is not synced yet.
        log.compact(48);
        log.append(1, 2, 1000);
        log.prepareAll();
        log.truncate(47);
        log.append(9, 3, 1000);
        log.force();
    }

    private static void useFilesAgain(final PromisedLog log) {
        log.append(24, 1, 1000);
        log.force();
        log.compact(23);
        log.prepareAll();
        log.append(13, 1, 1000);
        log.force();
        // Reuses the file of segment 1, so the first entries are at the offsets of old ones.
        log.prepareAll();
        log.append(9, 1, 1000);
        log.force();
        for (int i = 0; i < 3; i++) {
            log.append(1 + i, 2, 1000 - 100 * i);
            log.force();
        }
        log.truncate(49);
        log.append(2, 2, 1000);
        log.compact(45);
        log.prepareAll();
        log.append(12, 3, 1000);
        log.force();
    }

    /** The cut empties a reused file, which still has old sectors after its entries. Fewer entries then replace the removed ones. */
    private static void cutBackFromAReusedFile(final PromisedLog log) {
        log.append(24, 1, 1000);
        log.force();
        log.compact(23);
        log.prepareAll();
        log.append(13, 1, 1000);
        log.force();
        log.prepareAll();
        log.append(10, 1, 1000);
        log.force();
        log.truncate(44);
        log.append(2, 2, 1000);
        log.force();
    }

    /**
     * Other nodes send entries that are longer than this node's segments. So segments become longer while a short one is waiting as the
     * spare.
     */
    private static void outgrowSegments(final PromisedLog log) {
        log.append(8, 1, 1000);
        log.force();
        log.prepareAll();
        log.append(1, 1, 20_000);
        log.append(2, 1, 1000);
        log.force();
        log.prepareAll();
        log.append(2, 2, 40_000);
        log.compact(10);
        log.prepareAll();
        log.append(1, 2, 30_000);
        log.force();
        log.truncate(12);
        log.append(1, 3, 50_000);
        log.force();
    }

    private static void resetThreeTimes(final PromisedLog log) {
        log.append(25, 1, 1000);
        log.force();
        log.prepareAll();
        log.reset(60, 4);
        log.append(2, 4, 1000);
        log.force();
        // Resets to an index that the log contains, while files from the first reset still wait to be deleted.
        log.reset(61, 5);
        log.prepareAll();
        log.append(14, 6, 1000);
        log.reset(90, 6);
        log.append(2, 7, 1000);
        log.force();
    }

    /** Like a new or emptied node, which starts with a snapshot. */
    private static void resetWhenEmpty(final PromisedLog log) {
        log.reset(60, 4);
        log.reset(90, 5);
        log.prepareAll();
        log.append(2, 5, 1000);
        log.force();
    }
}
