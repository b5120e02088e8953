/**
 * A key-value service that grows: each range of keys is a Raft group, and all ranges of a host share one RocksDB. Read {@link ranges.Range}
 * first. {@code scripts/ranges} runs the service under load.
 */
package ranges;
