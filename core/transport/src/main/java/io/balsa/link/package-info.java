/**
 * Code that both sides of a client connection use: {@code io.balsa.client} and {@code io.balsa.gateway}.
 *
 * <p>A {@link io.balsa.link.Link} transports bytes, through a socket or through memory. {@link io.balsa.link.SendBuffer} and
 * {@link io.balsa.link.ReceiveBuffer} convert between these bytes and the frames of the protocol.
 *
 * <p>{@link io.balsa.link.MemberLookup} resolves host names without blocking. Nodes use it for their peers, too.
 */
@NullMarked
package io.balsa.link;

import org.jspecify.annotations.NullMarked;
