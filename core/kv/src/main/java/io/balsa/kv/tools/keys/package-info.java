/**
 * The subcommands of {@code scripts/cluster} for keys, leases, locks and users. {@code StoreClients} connects them to the store.
 */
@NullMarked
package io.balsa.kv.tools.keys;

import org.jspecify.annotations.NullMarked;
