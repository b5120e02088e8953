package io.balsa.kv;

import java.util.LinkedHashSet;
import java.util.Set;

/** The watches of one range that receive new changes together. Threading: the thread of the {@link KvWatchHub}. */
final class KvWatchGroup {
    final KvRange range;
    final Set<KvWatch> watches = new LinkedHashSet<>();

    KvWatchGroup(final KvRange range) {
        this.range = range;
    }
}
