package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts names. A command adds to the count of a name, and returns the new count. Tests plant mistakes in {@link #step}. */
class Counters implements TypedStateMachine<String, String, Long> {
    final Map<String, Long> counts = new TreeMap<>();

    /** Returns what a command adds. */
    long step(final String name) {
        return 1;
    }

    @Override
    public Codecs<String, String, Long> codecs() {
        return new Codecs<>(Codec.STRING, Codec.STRING, Codec.LONG);
    }

    @Override
    public Long apply(final String name, final CommittedCommand entry) {
        return counts.merge(name, step(name), Long::sum);
    }

    @Override
    public Long query(final String name) {
        return counts.getOrDefault(name, 0L);
    }

    @Override
    public byte[] save() {
        return Codec.STRING.encode(counts.entrySet().stream()
                .map(count -> count.getKey() + "=" + count.getValue())
                .collect(Collectors.joining(",")));
    }

    @Override
    public void load(final byte[] state) {
        counts.clear();
        final String text = Codec.STRING.decode(state);
        if (!text.isEmpty()) {
            for (final String count : text.split(",", -1)) {
                final String[] parts = count.split("=", -1);
                counts.put(parts[0], Long.valueOf(parts[1]));
            }
        }
    }
}
