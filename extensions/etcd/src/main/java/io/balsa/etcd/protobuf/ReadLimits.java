package io.balsa.etcd.protobuf;

/**
 * Limits the stack and the heap that one received message can take, in either format.
 *
 * <p>Threading: one thread.
 */
final class ReadLimits {
    private static final int MAX_DEPTH = 256;
    /** Every message may have this many elements in all its lists. This is more than a transaction with three lists of maximum length has. */
    private static final int FREE_ELEMENTS = 1 << 17;
    /** A long message may have one element for this many bytes. An empty element has two bytes, but can take a hundred on the heap. */
    private static final int BYTES_PER_ELEMENT = 24;

    private final int maxElements;
    private int elements;
    private int depth;

    ReadLimits(final int messageBytes) {
        maxElements = Math.max(FREE_ELEMENTS, messageBytes / BYTES_PER_ELEMENT);
    }

    void enterMessage() {
        if (++depth > MAX_DEPTH) {
            throw new InvalidMessageException("too many nested messages: limit=" + MAX_DEPTH);
        }
    }

    void leaveMessage() {
        depth--;
    }

    void countElement() {
        if (++elements > maxElements) {
            throw new InvalidMessageException("too many elements in the lists of a message: limit=" + maxElements);
        }
    }
}
