/**
 * The adapter for etcd, with its default settings. It runs the installed program, and uses jetcd as the client, connected to the leader. A
 * command stores a value of its size under a fixed key. The answer is that of etcd.
 *
 * <p>With {@code --etcd-api}, etcd and Balsa's gateway get the same loads on a key-value store, from {@code StoreClients}.
 */
@NullMarked
package io.balsa.peers.etcd;

import org.jspecify.annotations.NullMarked;
