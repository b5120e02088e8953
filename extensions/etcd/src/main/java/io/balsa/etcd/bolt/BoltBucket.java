package io.balsa.etcd.bolt;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Writes the entries of a bucket (a sorted map) in etcd's database file. The caller must add the entries in key order. The bucket keeps
 * about one page for each level of its tree in memory.
 *
 * <p>Every branch page gets at least two children. bbolt crashes when it rebalances the only child of a branch.
 *
 * <p>Threading: one thread. Ownership: arrays must not change before the bucket is finished.
 */
public final class BoltBucket {
    static final int ELEMENT_LENGTH = 16;
    private static final int IS_BUCKET = 1;
    private static final int LEAST_CHILDREN = 2;

    private final BoltFile file;
    private final LongConsumer onFinished;
    private final List<Element> elements = new ArrayList<>();
    /** The pages that have no parent yet, for each level of the tree. Level 0 has the leaves. */
    private final List<List<Child>> orphans = new ArrayList<>();

    private int length = BoltFile.PAGE_HEADER_LENGTH;

    private record Element(int flags, byte[] key, byte[] value) {}

    /** A child page, with its first key. */
    private record Child(byte[] firstKey, long page) {}

    /** @param onFinished receives the number of the bucket's root page */
    BoltBucket(final BoltFile file, final LongConsumer onFinished) {
        this.file = file;
        this.onFinished = onFinished;
    }

    /** Adds an entry. */
    public void add(final byte[] key, final byte[] value) throws IOException {
        add(new Element(0, key, value));
    }

    void addBucket(final String name, final long root) throws IOException {
        final ByteBuffer value = BoltFile.buffer(2 * Long.BYTES).putLong(root).putLong(0);
        add(new Element(IS_BUCKET, name.getBytes(UTF_8), value.array()));
    }

    private void add(final Element element) throws IOException {
        final int elementLength = ELEMENT_LENGTH + element.key.length + element.value.length;
        if (!elements.isEmpty() && length + elementLength > BoltFile.PAGE_LENGTH) {
            endLeaf();
        }
        elements.add(element);
        length += elementLength;
    }

    private void endLeaf() throws IOException {
        final ByteBuffer page = pageFor(length);
        int at = BoltFile.PAGE_HEADER_LENGTH;
        int content = at + elements.size() * ELEMENT_LENGTH;
        for (final Element element : elements) {
            page.putInt(at, element.flags)
                    .putInt(at + 4, content - at)
                    .putInt(at + 8, element.key.length)
                    .putInt(at + 12, element.value.length);
            page.put(content, element.key).put(content + element.key.length, element.value);
            at += ELEMENT_LENGTH;
            content += element.key.length + element.value.length;
        }
        final byte[] firstKey = elements.isEmpty() ? new byte[0] : elements.get(0).key;
        addChild(0, new Child(firstKey, file.append(page, BoltFile.LEAF, elements.size())));
        elements.clear();
        length = BoltFile.PAGE_HEADER_LENGTH;
    }

    /** Writes the remaining entries and the branch pages of the bucket. */
    public void finish() throws IOException {
        endLeaf();
        int level = 0;
        for (; orphans.get(level).size() > 1; level++) {
            addChild(level + 1, writeParent(orphans.get(level)));
        }
        onFinished.accept(orphans.get(level).get(0).page);
    }

    private void addChild(final int level, final Child child) throws IOException {
        if (level == orphans.size()) {
            orphans.add(new ArrayList<>());
        }
        final List<Child> children = orphans.get(level);
        children.add(child);
        if (children.size() >= 2 * LEAST_CHILDREN && branchLength(children) > BoltFile.PAGE_LENGTH) {
            // Keep enough children for the next branch, because no further child may follow.
            final List<Child> first = children.subList(0, children.size() - LEAST_CHILDREN);
            addChild(level + 1, writeParent(first));
            first.clear();
        }
    }

    private static int branchLength(final List<Child> children) {
        int length = BoltFile.PAGE_HEADER_LENGTH;
        for (final Child child : children) {
            length += ELEMENT_LENGTH + child.firstKey.length;
        }
        return length;
    }

    private Child writeParent(final List<Child> children) throws IOException {
        final ByteBuffer page = pageFor(branchLength(children));
        int at = BoltFile.PAGE_HEADER_LENGTH;
        int content = at + children.size() * ELEMENT_LENGTH;
        for (final Child child : children) {
            page.putInt(at, content - at).putInt(at + 4, child.firstKey.length).putLong(at + 8, child.page);
            page.put(content, child.firstKey);
            at += ELEMENT_LENGTH;
            content += child.firstKey.length;
        }
        return new Child(children.get(0).firstKey, file.append(page, BoltFile.BRANCH, children.size()));
    }

    private static ByteBuffer pageFor(final int length) {
        final int pages = (length + BoltFile.PAGE_LENGTH - 1) / BoltFile.PAGE_LENGTH;
        return BoltFile.buffer(pages * BoltFile.PAGE_LENGTH);
    }
}
