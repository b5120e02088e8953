/** Replays a log outside a replica, and holds the files of a backup on their way to or from a host. */
@NullMarked
package io.balsa.node.restore;

import org.jspecify.annotations.NullMarked;
