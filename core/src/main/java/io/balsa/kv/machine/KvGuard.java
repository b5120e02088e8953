package io.balsa.kv.machine;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvDenials;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateGuard.Denial;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Tells the node about the users of the store. */
public record KvGuard(KvStateMachine store) implements StateGuard {
    /** Length of an ordinary put in bytes. */
    private static final int PUT_BYTES = 64 << 10;

    @Override
    public String whyNoWrites() {
        if (store.alarms().findAny().isPresent()) {
            return "a client has raised the alarm NOSPACE";
        }
        return store.room().sizeBytes() >= store.room().capacityBytes(PUT_BYTES) ? "the store is full" : "";
    }

    @Override
    public boolean isGuarding() {
        return store.parts().access.callers().isEnabled();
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
                : KvDenials.of(store.parts().access.callers().identify(user, command, offset, length));
    }
}
