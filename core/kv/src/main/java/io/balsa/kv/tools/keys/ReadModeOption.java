package io.balsa.kv.tools.keys;

import io.balsa.client.ReadMode;
import java.time.Duration;
import picocli.CommandLine;

/** Converts the value of the option {@code --read}. */
final class ReadModeOption implements CommandLine.ITypeConverter<ReadMode> {
    static final String DESCRIPTION =
            "How fresh the answer must be: linearizable (default), lease, local, or a maximum age in ms."
                    + " The mode 'local' needs no leader.";

    @Override
    public ReadMode convert(final String value) {
        return switch (value) {
            case "linearizable" -> ReadMode.LINEARIZABLE;
            case "lease" -> ReadMode.LEASE;
            case "local" -> ReadMode.LOCAL;
            default -> within(value);
        };
    }

    private static ReadMode within(final String value) {
        try {
            return ReadMode.localWithin(Duration.ofMillis(Long.parseLong(value)));
        } catch (final IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(
                    "no such mode: " + value + "; use linearizable, lease, local, or 1 to 86400000 ms");
        }
    }
}
