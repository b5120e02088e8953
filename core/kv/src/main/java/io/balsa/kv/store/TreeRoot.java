package io.balsa.kv.store;

/** The root page and the height of a tree. Threading: one thread. */
final class TreeRoot {
    private int pageId;
    private int height;

    TreeRoot(final int pageId, final int height) {
        this.pageId = pageId;
        this.height = height;
    }

    int pageId() {
        return pageId;
    }

    /** Returns the number of levels, at least 1. */
    int height() {
        return height;
    }

    /** Sets a new root, which is the parent of the old one. */
    void grow(final int newPageId) {
        pageId = newPageId;
        height++;
    }

    /** Sets a new root, which was the only child of the old one. */
    void shrink(final int childPageId) {
        pageId = childPageId;
        height--;
    }

    TreeRoot copy() {
        return new TreeRoot(pageId, height);
    }
}
