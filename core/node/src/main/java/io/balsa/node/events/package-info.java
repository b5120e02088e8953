/**
 * Reports the rare events of a node to the event log and to the JDK's Flight Recorder. The texts are in {@code NodeEvents} and
 * {@code SnapshotEvents}.
 */
@NullMarked
package io.balsa.node.events;

import org.jspecify.annotations.NullMarked;
