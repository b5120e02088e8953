package io.balsa.tools.data;

import io.balsa.node.restore.Numbering;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a restore that concern the numbers which the old cluster gave out after the backup. */
final class RevisionOptions {
    private static final long MOST_BUMP = 1_000_000_000_000_000L;

    @Option(
            names = "--keep-revisions",
            description = "Keep the revision and the history of the backup, for a look into the past. Revisions, lock"
                    + " tokens, versions and lease ids of the old cluster are then given out again, so its"
                    + " clients must not use the new one.")
    private boolean keepsRevisions;

    @Option(
            names = "--bump-revision",
            paramLabel = "N",
            description = "Accepted as in etcd; a restore raises the revision by itself.")
    private @Nullable Long bump;

    @Option(names = "--mark-compacted", description = "Accepted as in etcd; a restore compacts the history by itself.")
    private boolean marksCompacted;

    /** @throws IllegalArgumentException if the options are invalid */
    Numbering numbering() {
        if (bump != null && (bump < 1 || bump > MOST_BUMP)) {
            throw new IllegalArgumentException(
                    "the number is out of range: --bump-revision=" + bump + "; leave the option out");
        }
        if (keepsRevisions && (bump != null || marksCompacted)) {
            throw new IllegalArgumentException(
                    "--keep-revisions contradicts --bump-revision and --mark-compacted; leave out one side");
        }
        return keepsRevisions ? Numbering.KEPT : Numbering.NEW;
    }
}
