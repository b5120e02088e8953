/**
 * Backups of the store, on the reads and transactions that every client has.
 *
 * <p>A backup is a folder. Each <em>part</em> has the keys of one span in ascending order. The manifest is written last, when all parts are
 * durable, so a folder without it is no backup. All numbers are big-endian.
 *
 * <pre>
 *   file       magic (4), format version (4), blocks, an empty block
 *   block      length (4), content, CRC-32C (4)
 *
 *   manifest   one block: random id of the backup (8), parts (4), version of the store (8), keys (8), bytes (8),
 *              cluster id (8), id of the store (8); earlier releases neither write nor read these two
 *   part-N     in each block: length (4), key, length (4), value, and so on
 * </pre>
 *
 * <p>A checksum also covers the id of the backup, the number of the part and the number of the block. So a block is valid only in its own
 * place, and a restore can trust it without having read the rest.
 */
@NullMarked
package io.balsa.ranges.backup;

import org.jspecify.annotations.NullMarked;
