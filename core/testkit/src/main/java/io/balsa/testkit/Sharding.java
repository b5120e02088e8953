package io.balsa.testkit;

import io.balsa.typed.Codecs;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a service divides its keys among groups, for {@link Simulated#groups}. A key is whatever a split keeps together, such as an
 * account or a tenant.
 *
 * @param <K> keys
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results of commands and queries
 */
public interface Sharding<K, C, Q, R> {
    /** Result of {@link #movedTo} if the group has handled the request itself. */
    int HERE = -1;

    /** Result of {@link #movedTo} if the group does not name the owner, because the clients look it up in a directory. */
    int ELSEWHERE = -2;

    /** Returns the codecs of the service. */
    Codecs<C, Q, R> codecs();

    /** Returns the keys of the test, always in the same order. About twenty are enough for several splits. */
    List<K> keys();

    /** Returns the group that owns a key before any split. The test creates these groups. By default, group 0 has all keys. */
    default int firstGroupOf(final K key) {
        return 0;
    }

    /** Creates a random command that concerns only this key. It must use no other source of randomness. */
    C command(K key, Random random);

    /** Returns a query for all that the service stores about a key. A split must not change its answer, except that another group gives it. */
    Q read(K key);

    /**
     * Returns a command that splits the group of a key, for example at that key. The service may reject some of these commands.
     *
     * @param childId an id that no group has had
     * @return null if the service does not split, or splits by itself during other commands
     */
    @Nullable
    C split(K key, int childId);

    /** Returns the group that a result names in place of an answer, or {@link #HERE}, or {@link #ELSEWHERE}. */
    int movedTo(R result);

    /**
     * Returns whether a timer belongs to the key whose command or timer has started it, so that it must move with that key. By default, all
     * timers do.
     */
    default boolean followsKey(final long timerId) {
        return true;
    }
}
