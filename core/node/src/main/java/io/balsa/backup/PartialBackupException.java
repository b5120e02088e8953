package io.balsa.backup;

import io.balsa.client.ClientException;
import java.util.Collections;
import java.util.SortedMap;

/** A backup of all groups was written, but it lacks groups, or may lack some because too many hosts were silent. */
public final class PartialBackupException extends ClientException {
    private final transient SortedMap<Integer, String> missingGroups;

    PartialBackupException(final String message, final SortedMap<Integer, String> missingGroups) {
        super(message);
        this.missingGroups = Collections.unmodifiableSortedMap(missingGroups);
    }

    /** Returns the groups that were found but not saved, each with the reason. */
    public SortedMap<Integer, String> missingGroups() {
        return missingGroups;
    }
}
