/**
 * Where a node reports its rare events: the event log, and the JDK's Flight Recorder. The texts are in {@code NodeEvents} and
 * {@code SnapshotEvents}.
 */
@NullMarked
package io.balsa.node.events;

import org.jspecify.annotations.NullMarked;
