package io.balsa.ranges.backup;

import io.balsa.client.ClientException;
import io.balsa.ranges.protocol.Format;

/**
 * Names the store that a backup comes from, or goes to.
 *
 * @param clusterId the setting {@code cluster.id} of its hosts
 * @param storeId the id that its register has chosen, or {@link Format#NO_STORE}
 */
public record StoreIdentity(long clusterId, long storeId) {
    /**
     * Refuses another store with the same cluster id. Hosts of all releases trust each other by that id. So a returning host of this store
     * would bring its groups and its inventory into the restored one.
     */
    void checkRestoreInto(final StoreIdentity target) {
        final boolean isSameStore = storeId != Format.NO_STORE && storeId == target.storeId;
        if (clusterId == target.clusterId && !isSameStore) {
            throw new ClientException(
                    "a restored store needs a cluster id of its own, so that it rejects the old hosts:"
                            + " cluster.id=" + target.clusterId + ", in the backup=" + clusterId
                            + "; start the new hosts with an unused cluster.id and an empty data.dir, and repeat the restore");
        }
    }
}
