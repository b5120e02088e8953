package io.balsa.testkit;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the test knows about one group. The first replica that applies a command updates it, so it describes the end of the log. A key is a
 * position in the list of the test's keys.
 *
 * <p>Threading: one thread.
 */
final class KeyGroup<C, Q, R> {
    /** In place of the key of a timer that a session callback has started. */
    static final int NO_KEY = -1;

    final int id;
    final Replicas<C, Q, R> replicas;
    /** The split that has created the group, or null. */
    final @Nullable SplitCheck origin;

    final BitSet owned = new BitSet();
    /** By the id and the expiry of a timer, the key whose command or timer has started it. */
    final Map<Map.Entry<Long, Long>, Integer> timerKeys = new HashMap<>();
    /** By the index of a command, how it has split the group on the first replica. */
    final Map<Long, String> outcomes = new HashMap<>();

    final Map<Long, SplitCheck> splits = new HashMap<>();
    /** The answers for all keys before the first command of the first ancestor. */
    List<SplitCheck.Answer> emptyAnswers = List.of();

    String lastSplitAnswer = "";

    KeyGroup(final int id, final Replicas<C, Q, R> replicas, final @Nullable SplitCheck origin) {
        this.id = id;
        this.replicas = replicas;
        this.origin = origin;
    }
}
