package io.balsa.kv.protocol;

import io.balsa.kv.KvStatus;
import io.balsa.statemachine.StateGuard.Denial;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The refusals for commands that the leader keeps out of the log, see {@link io.balsa.kv.machine.KvGuard}. Threading: stateless. */
public final class KvDenials {
    private static final Map<KvStatus, Denial> ALL = Stream.of(
                    KvStatus.USER_REQUIRED, KvStatus.INVALID_TOKEN, KvStatus.WRONG_PASSWORD, KvStatus.PERMISSION_DENIED)
            .collect(Collectors.toUnmodifiableMap(Function.identity(), KvDenials::create));

    private KvDenials() {}

    /** Returns the refusal with this status, or null for {@link KvStatus#OK}. */
    public static @Nullable Denial of(final KvStatus status) {
        return ALL.get(status);
    }

    /** Returns the status for the argument of {@link KvRequestLayout#REFUSED}. It is never {@link KvStatus#OK}. */
    public static KvStatus statusOf(final long code, final int version) {
        return ALL.keySet().stream()
                .filter(status -> status.code() == code && exists(status, version))
                .findAny()
                .orElse(KvStatus.MALFORMED);
    }

    /** Returns the refusal for a sender that is no administrator. */
    public static Denial forbidden(final int version) {
        return create(
                exists(KvStatus.PERMISSION_DENIED, version) ? KvStatus.PERMISSION_DENIED : KvStatus.USER_REQUIRED);
    }

    private static boolean exists(final KvStatus status, final int version) {
        return status != KvStatus.PERMISSION_DENIED || version >= KvRequestLayout.ADMINISTRATORS_SINCE;
    }

    private static Denial create(final KvStatus status) {
        final UnsafeBuffer response = new UnsafeBuffer(new byte[KvResponseLayout.COMMAND_LENGTH]);
        KvResponseLayout.putHeader(response, status, 0, 0);
        return new Denial(
                response, new UnsafeBuffer(KvLogins.request(KvRequestLayout.REFUSED, status.code(), new byte[0])));
    }
}
