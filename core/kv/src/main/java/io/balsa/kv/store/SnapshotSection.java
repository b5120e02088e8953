package io.balsa.kv.store;

import org.agrona.MutableDirectBuffer;

/**
 * A part of a snapshot. It is a list of items, and each item has a head and a value. The head is short, and is written in one step. The
 * value can be long, and is written in pieces.
 *
 * <p>Threading: the thread that writes the snapshot.
 */
interface SnapshotSection {
    /** Moves to the next item. The first call moves to the first item. Returns false if there is none. */
    boolean next();

    /** Returns the length of the current item's head in bytes, at most 5000. */
    int headLength();

    void putHead(MutableDirectBuffer target, int offset);

    /** Returns the length of the current value in bytes. */
    int valueLength();

    void copyValue(int from, MutableDirectBuffer target, int offset, int length);
}
