package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts the reads and prepares of a replica, and samples their keys. It is no replicated state. Threading: any thread. */
public final class Load {
    private static final int SAMPLES = 64;

    /** A prime, so that the samples do not follow a pattern of the requests. */
    private static final int REQUESTS_PER_SAMPLE = 13;

    private final List<Key> samples = new ArrayList<>(0);
    private long requests;

    synchronized void add(final Key key) {
        if (++requests % REQUESTS_PER_SAMPLE != 0) {
            return;
        }
        if (samples.size() < SAMPLES) {
            samples.add(key);
        } else {
            samples.set((int) (requests / REQUESTS_PER_SAMPLE % SAMPLES), key);
        }
    }

    public synchronized long requests() {
        return requests;
    }

    /** Returns the key that best halves the recent requests to a span. Returns null if no key leaves a quarter on each side. */
    public synchronized @Nullable Key middle(final Span span) {
        final List<Key> keys = samples.stream().filter(span::contains).sorted().toList();
        final int half = keys.size() / 2;
        for (int distance = 0; distance < half / 2; distance++) {
            for (final int at : new int[] {half - distance, half + distance}) {
                if (keys.get(at - 1).isBelow(keys.get(at))) {
                    return keys.get(at);
                }
            }
        }
        return null;
    }
}
