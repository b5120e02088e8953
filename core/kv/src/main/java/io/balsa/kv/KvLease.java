package io.balsa.kv;

import java.util.List;

/**
 * A lease. When the lease ends, its keys are deleted.
 *
 * @param ttlMs time after which the lease ends if it is not renewed, in milliseconds
 * @param remainingMs time until the lease ends, in milliseconds
 * @param keys the keys that are attached to the lease, if they were requested
 */
public record KvLease(long id, long ttlMs, long remainingMs, List<byte[]> keys) {}
