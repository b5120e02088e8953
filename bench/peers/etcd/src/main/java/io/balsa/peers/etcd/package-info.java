/**
 * The adapter for etcd, with its default settings. The adapter runs the installed etcd program. Its client is jetcd, which connects to the
 * leader. Each command is a put to one fixed key, and the value has the size of a command. The answer is etcd's own answer to the put.
 *
 * <p>With {@code --etcd-api}, etcd and Balsa's gateway get the same loads on a key-value store. {@code StoreClients} sends these loads.
 */
@NullMarked
package io.balsa.peers.etcd;

import org.jspecify.annotations.NullMarked;
