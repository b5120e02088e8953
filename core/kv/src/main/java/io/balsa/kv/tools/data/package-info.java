/**
 * Runs {@code scripts/log} and {@code scripts/backup} of {@code io.balsa.tools.data} with the store: {@code StoreService} reads its
 * commands, its history and the files of etcd.
 */
@NullMarked
package io.balsa.kv.tools.data;

import org.jspecify.annotations.NullMarked;
