/**
 * The server side of gRPC over HTTP/2 (RFC 9113), for messages as bytes. Netty reads and checks the frames.
 *
 * <pre>
 *   GrpcServer         what all connections share
 *     MessageRoom      limits the memory of messages
 *   GrpcConnection     the frames of one client
 *     FrameWriter      the frames for it
 *     SendScheduler    which stream may send next
 *   GrpcStream         one call
 *     MessageAssembler its requests, from frames
 *     GrpcTimeout      its deadline
 * </pre>
 *
 * <p>A general library for gRPC needs several times the processor time for a request, and the JVM needs much longer to compile it.
 */
@NullMarked
package io.balsa.etcd.grpc;

import org.jspecify.annotations.NullMarked;
