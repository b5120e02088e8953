package io.balsa.kv.machine;

import io.balsa.kv.protocol.KvDenials;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateGuard.Denial;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the node about the users of the store.
 *
 * @param callers returns the callers of the current state
 */
public record KvGuard(Supplier<KvCallers> callers) implements StateGuard {
    @Override
    public boolean isGuarding() {
        return callers.get().isEnabled();
    }

    @Override
    public boolean changesRights(final DirectBuffer command, final int offset, final int length) {
        final int wrapperLength = KvRequestLayout.HEADER_LENGTH + KvLogins.TOKEN_LENGTH;
        int operation = length > 0 ? KvRequestLayout.operation(command, offset) : 0;
        if (operation == KvRequestLayout.AS_USER && length > wrapperLength) {
            operation = KvRequestLayout.operation(command, offset + wrapperLength);
        }
        return operation == KvRequestLayout.CHANGE_RIGHTS
                || operation == KvRequestLayout.SET_STRICT
                || operation == KvRequestLayout.SET_SECRET;
    }

    @Override
    public @Nullable Denial screen(
            final String user, final int version, final DirectBuffer command, final int offset, final int length) {
        return version < KvRequestLayout.STRICT_ACCESS_SINCE
                ? null
                : KvDenials.of(callers.get().identify(user, command, offset, length));
    }
}
