package io.balsa.kv.tools.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvRange;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select the keys of a command: a prefix, exactly one key, or the keys between a start and an end. */
final class RangeOption {
    @Parameters(
            arity = "0..1",
            paramLabel = "PREFIX",
            defaultValue = "",
            description = "Prefix of the keys; default: all keys.")
    private String prefix = "";

    @Option(names = "--exact", description = "Select only the key that is equal to PREFIX.")
    private boolean isExact;

    @Option(
            names = "--start",
            paramLabel = "KEY",
            description = "Instead of a prefix: select this key and all later keys.")
    private @Nullable String start;

    @Option(names = "--end", paramLabel = "KEY", description = "Instead of a prefix: select the keys before this key.")
    private @Nullable String end;

    /** Returns true if the user has given only a prefix, or no selection of keys. */
    boolean isPrefix() {
        return !isExact && start == null && end == null;
    }

    boolean isAll() {
        return isPrefix() && prefix.isEmpty();
    }

    /** @throws IllegalArgumentException when the arguments contradict each other */
    KvRange range() {
        if (start == null && end == null) {
            if (isExact && prefix.isEmpty()) {
                throw new IllegalArgumentException("the key is missing; write: KEY --exact");
            }
            return isExact ? KvRange.key(prefix) : KvRange.prefix(prefix);
        }
        if (isExact || !prefix.isEmpty()) {
            throw new IllegalArgumentException("more than one way to select keys was given;"
                    + " write one of: PREFIX, KEY --exact, --start KEY --end KEY");
        }
        final String first = start == null ? "" : start;
        return end == null ? KvRange.from(first.getBytes(UTF_8)) : between(first, end);
    }

    /** @throws IllegalArgumentException when no key can be between the start and the end */
    static KvRange between(final String start, final String end) {
        final byte[] from = start.getBytes(UTF_8);
        final byte[] to = end.getBytes(UTF_8);
        if (Arrays.compareUnsigned(from, to) >= 0) {
            throw new IllegalArgumentException("the range is empty: start=" + start + ", end=" + end
                    + "; the end is excluded, so it must come after the start");
        }
        return KvRange.between(from, to);
    }
}
