/**
 * The node's side of the client port.
 *
 * <pre>
 *   socket or memory -> ClientGateway -> IngressRing -> consensus ... apply -> EgressRing -> ClientGateway -> socket or memory
 * </pre>
 *
 * <p>{@link io.balsa.gateway.ClientGateway} checks requests, puts them on the ingress ring and sends the answers. Clients that run in the
 * node's process connect through {@link io.balsa.gateway.GatewayLocalPort}. After that, their requests take the same path.
 *
 * <p>The consensus thread uses {@link io.balsa.gateway.CommandOrder} to keep the commands of a session in order.
 *
 * <p>The protocol is described in {@code client.xml}. The client's side is in {@code io.balsa.client}.
 */
@NullMarked
package io.balsa.gateway;

import org.jspecify.annotations.NullMarked;
