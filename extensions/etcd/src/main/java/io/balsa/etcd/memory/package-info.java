/**
 * Counts and limits the memory of requests and answers, for gRPC and JSON together.
 *
 * <pre>
 *   MessageMemory   all limits of one gateway
 *     MessageRoom   one limit on the heap
 *     RequestTurns  long requests that wait for memory, in a FairQueue
 *   CallMemory      what one call holds while it collects a long answer
 *     Spool         a queue of bytes outside the heap
 * </pre>
 *
 * <p>A <em>long answer</em> is collected and encoded in spools, so it may be larger than the heap. A <em>sweep</em> is a check, once a
 * second, for stalled clients that hold scarce memory.
 */
@NullMarked
package io.balsa.etcd.memory;

import org.jspecify.annotations.NullMarked;
