/**
 * The server side of gRPC over HTTP/2 (RFC 9113), for messages as bytes. Netty reads and checks the frames.
 *
 * <pre>
 *   GrpcServer         what all connections share
 *   GrpcConnection     the frames of one client
 *     FrameWriter      the frames to that client
 *     SendScheduler    which stream may send next
 *     OpenCalls        counts its calls, and announces the StreamLimit
 *     FloodGuard       limits resets, pings and empty frames
 *   GrpcStream         one call
 *     MessageAssembler its requests, from frames
 *     Compression      requests with gzip
 *     GrpcTimeout      its deadline
 * </pre>
 *
 * <p>A general gRPC library needs several times more processor time per request. The JIT compiler also needs much longer to compile such a
 * library.
 */
@NullMarked
package io.balsa.etcd.grpc;

import org.jspecify.annotations.NullMarked;
