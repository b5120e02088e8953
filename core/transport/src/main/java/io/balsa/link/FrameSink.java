package io.balsa.link;

import org.agrona.DirectBuffer;

/** Takes frames for one connection. Ownership: frames are borrowed and copied. */
public interface FrameSink {
    /** Adds a copy of a frame, with its length and checksum; returns false if there is no room. */
    boolean append(DirectBuffer source, int offset, int length);
}
