/** Checks and carries out the requests of operators to change the members or the leader. */
@NullMarked
package io.balsa.node.replica.members;

import org.jspecify.annotations.NullMarked;
