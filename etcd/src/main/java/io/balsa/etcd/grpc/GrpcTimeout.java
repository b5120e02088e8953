package io.balsa.etcd.grpc;

import io.grpc.Status;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The header field in which a client says how long it will wait: a number and a letter for its unit. */
final class GrpcTimeout {
    static final AsciiString NAME = AsciiString.cached("grpc-timeout");

    private static final String LETTERS = "numSMH";
    private static final List<TimeUnit> UNITS = List.of(
            TimeUnit.NANOSECONDS,
            TimeUnit.MICROSECONDS,
            TimeUnit.MILLISECONDS,
            TimeUnit.SECONDS,
            TimeUnit.MINUTES,
            TimeUnit.HOURS);
    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})([" + LETTERS + "])");

    private GrpcTimeout() {}

    /** @throws io.grpc.StatusRuntimeException if the value is malformed */
    static long toNanos(final CharSequence value) {
        final Matcher parts = FORM.matcher(value);
        if (!parts.matches()) {
            throw Status.INTERNAL
                    .withDescription("malformed grpc-timeout: " + value)
                    .asRuntimeException();
        }
        return UNITS.get(LETTERS.indexOf(parts.group(2))).toNanos(Long.parseLong(parts.group(1)));
    }
}
