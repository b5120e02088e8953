package io.balsa.bench.profile;

import java.math.BigDecimal;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Parses a time on the command line. */
public final class TimeOption {
    private static final Pattern TIME = Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*(us|ms|s|)");

    private TimeOption() {}

    /** Returns a time such as {@code 500us} in milliseconds. */
    public static String millis(final CommandSpec spec, final String option, final String time) {
        final Matcher parts = TIME.matcher(time);
        if (!parts.matches()) {
            throw new ParameterException(
                    spec.commandLine(), "not a time: " + option + "=" + time + "; write 500us, 20ms or 0.1s");
        }
        final int exponent = Map.of("us", -3, "s", 3).getOrDefault(parts.group(2), 0);
        return new BigDecimal(parts.group(1)).movePointRight(exponent).toPlainString();
    }
}
