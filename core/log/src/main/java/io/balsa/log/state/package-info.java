/** What a replica stores beside its log. {@link io.balsa.log.state.ReplicaState} is the interface. */
@NullMarked
package io.balsa.log.state;

import org.jspecify.annotations.NullMarked;
