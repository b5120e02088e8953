/** What a node and its client port know of each other. {@code io.balsa.gateway.ClientGateway} implements the port. Not part of the API. */
@NullMarked
package io.balsa.gateway.port;

import org.jspecify.annotations.NullMarked;
