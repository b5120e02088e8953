/** The adapter for Apache Ratis, with its gRPC transport and its asynchronous client. {@code RatisNode} gives the reason for each setting. */
@NullMarked
package io.balsa.peers.ratis;

import org.jspecify.annotations.NullMarked;
