/** The two ring buffers between the client port and the replicas: one for requests, one for answers. Not part of the API. */
@NullMarked
package io.balsa.gateway.ring;

import org.jspecify.annotations.NullMarked;
