package io.balsa.etcd.memory;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A queue in which connections take turns. The items of one connection keep their order.
 *
 * <p>Threading: one thread at a time.
 *
 * @param <T> type of the items
 */
public final class FairQueue<T> {
    private final SequencedMap<Object, SequencedSet<T>> queues = new LinkedHashMap<>();

    /** Creates an empty queue. */
    public FairQueue() {}

    /** Returns whether no item waits. */
    public boolean isEmpty() {
        return queues.isEmpty();
    }

    /** Adds an item behind the others of its connection. */
    public void addLast(final Object connection, final T item) {
        queues.computeIfAbsent(connection, _ -> new LinkedHashSet<>()).addLast(item);
    }

    /** Adds an item before the others of its connection. */
    public void addFirst(final Object connection, final T item) {
        queues.computeIfAbsent(connection, _ -> new LinkedHashSet<>()).addFirst(item);
    }

    /** Removes an item, and returns whether it was in the queue. */
    public boolean remove(final Object connection, final T item) {
        final SequencedSet<T> items = queues.get(connection);
        final boolean isRemoved = items != null && items.remove(item);
        if (items != null && items.isEmpty()) {
            queues.remove(connection);
        }
        return isRemoved;
    }

    /** Removes and returns the next item, or null. A connection is skipped if its first item is not ready. */
    public @Nullable T poll(final Predicate<T> isReady) {
        for (final Map.Entry<Object, SequencedSet<T>> entry : queues.entrySet()) {
            final T first = entry.getValue().getFirst();
            if (isReady.test(first)) {
                queues.putLast(entry.getKey(), entry.getValue());
                remove(entry.getKey(), first);
                return first;
            }
        }
        return null;
    }
}
