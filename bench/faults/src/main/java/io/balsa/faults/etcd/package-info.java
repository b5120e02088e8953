/** Nodes of the key-value store, whose clients use etcd's API. */
@NullMarked
package io.balsa.faults.etcd;

import org.jspecify.annotations.NullMarked;
