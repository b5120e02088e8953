/** The requests of a client: their encoding, their completion, and the queues and windows in which they wait. */
@NullMarked
package io.balsa.client.request;

import org.jspecify.annotations.NullMarked;
