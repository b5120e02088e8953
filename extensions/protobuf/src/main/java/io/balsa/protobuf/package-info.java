/**
 * The wire formats of raft-rs and of etcd's Raft; see {@link io.balsa.protobuf.WireFormat}.
 *
 * <p>The two formats differ in only a few numbers, so they share one implementation without generated code. Each {@code Layout} class
 * writes and reads one kind of value. Its field numbers are those of {@code eraftpb.proto} and {@code raftpb.proto}, which are resources of
 * this package.
 */
@NullMarked
package io.balsa.protobuf;

import org.jspecify.annotations.NullMarked;
