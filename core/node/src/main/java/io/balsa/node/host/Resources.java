package io.balsa.node.host;

import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.CloseHelper;

/** What a host has opened, in the order of their dependencies. Threading: one owner. */
public final class Resources implements AutoCloseable {
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /** Adds a resource, or moves it to the front if it was added before. */
    public <T extends AutoCloseable> T add(final T resource) {
        opened.remove(resource);
        opened.push(resource);
        return resource;
    }

    /** Closes all resources after a failed start, whose error is the one to report. */
    public void abandon() {
        CloseHelper.quietCloseAll(opened);
    }

    /** Closes all resources, newest first. */
    @Override
    public void close() {
        CloseHelper.closeAll(opened);
        opened.clear();
    }
}
