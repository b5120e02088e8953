package io.balsa.compare.fork;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Determines the order of the participants in each round, so that no position gives an advantage.
 *
 * <p>Rounds come in pairs. The first round has a random order, and the second round has the reverse order. Over both rounds, all participants
 * have the same average position.
 *
 * <p>Threading: one thread.
 */
public final class FairOrder<T> {
    private final Random random;
    private List<T> last = List.of();
    private boolean isDrawn;

    /** Creates an order. */
    public FairOrder(final Random random) {
        this.random = random;
    }

    /** Returns the participants that still take part, in the order of the next round. */
    public List<T> next(final List<T> present) {
        final List<T> next = new ArrayList<>(isDrawn ? last : present);
        if (isDrawn) {
            Collections.reverse(next);
            next.retainAll(present);
        } else {
            Collections.shuffle(next, random);
        }
        isDrawn = !isDrawn;
        last = List.copyOf(next);
        return last;
    }
}
