package io.balsa.etcd.grpc;

import io.balsa.etcd.call.Status;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.concurrent.TimeUnit;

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
    private static final int MAX_DIGITS = 18;

    private GrpcTimeout() {}

    /** @throws io.balsa.etcd.call.StatusException if the value is malformed */
    static long toNanos(final CharSequence value) {
        final int digits = value.length() - 1;
        boolean isValid = digits > 0 && digits <= MAX_DIGITS && LETTERS.indexOf(value.charAt(digits)) >= 0;
        for (int i = 0; isValid && i < digits; i++) {
            isValid = value.charAt(i) >= '0' && value.charAt(i) <= '9';
        }
        if (!isValid) {
            throw Status.INTERNAL
                    .withDescription("malformed grpc-timeout: " + value)
                    .asRuntimeException();
        }
        return UNITS.get(LETTERS.indexOf(value.charAt(digits))).toNanos(Long.parseLong(value, 0, digits, 10));
    }
}
