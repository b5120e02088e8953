package io.balsa.ranges.protocol;

/**
 * Marks the requests of a restore.
 *
 * @param version the version of the backup. The restore's commits get higher ones
 * @param isLast whether the commit completes the restore
 */
public record Restore(long backupId, long version, boolean isLast) {
    public static final String UNFINISHED = "the store has only a part of a backup, because its restore is unfinished;"
            + " wait for that restore, or repeat it with the same backup";

    public static Restore read(final In in) {
        return new Restore(in.signed(), in.number(), in.flag());
    }

    public Out writeTo(final Out out) {
        return out.signed(backupId).number(version).flag(isLast);
    }
}
