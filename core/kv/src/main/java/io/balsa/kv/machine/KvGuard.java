package io.balsa.kv.machine;

import io.balsa.access.Login;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvDenials;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateGuard.Denial;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the node about the users and the room of the store.
 *
 * <p>Only this class makes the store expect concealed commands. If a wrapper of the store hides the guard, no leader conceals them. The
 * store then stays at an older command version, because other replicas and the backup tools would take its commands for concealed.
 *
 * @param publish shows the current callers to other threads
 * @param publishSizes shows the current sizes to other threads
 */
public record KvGuard(
        Supplier<KvParts> parts,
        Supplier<LongStream> alarms,
        StoreRoom room,
        KvRenumbering renumbering,
        KvRequest request,
        GatewayKeys keys,
        Runnable publish,
        Runnable publishSizes)
        implements StateGuard {
    private static final int WRAPPER_LENGTH = KvRequestLayout.HEADER_LENGTH + KvLogins.TOKEN_LENGTH;

    @Override
    public String whyNoWrites(final int commandBytes) {
        if (renumbering.isBlocked()) {
            return "the restored store needs command version " + KvRequestLayout.RENUMBERS_SINCE
                    + " to skip its old revisions; upgrade all nodes, and remove max.command.version";
        }
        if (alarms.get().findAny().isPresent()) {
            return "a client has raised the alarm NOSPACE";
        }
        return room.sizeBytes() >= room.capacityBytes(commandBytes) ? "the store is full" : "";
    }

    @Override
    public long freeBytes() {
        return room.growthBytes();
    }

    @Override
    public boolean isUntidy() {
        return room.isUntidy(parts.get().store);
    }

    @Override
    public void tidy() {
        room.tidy(parts.get().store);
        publishSizes.run();
    }

    @Override
    public void mark(final MutableDirectBuffer command, final int offset, final int length) {
        // A wrapper of the store may have commands of its own, which must stay as they are.
        if (length >= KvRequestLayout.HEADER_LENGTH
                && KvRequestLayout.trimsHistory(command, offset) != room.mustTrim()
                && request.wrap(command, offset, length) == KvStatus.OK) {
            KvRequestLayout.trimsHistory(command, offset, room.mustTrim());
        }
    }

    @Override
    public boolean isGuarding() {
        return parts.get().access.callers().isEnabled();
    }

    @Override
    public boolean needsNoRights(final DirectBuffer query, final int offset, final int length) {
        return length >= KvRequestLayout.HEADER_LENGTH
                && KvRequestLayout.operation(query, offset) == KvRequestLayout.SALT;
    }

    @Override
    public int concealsSince() {
        return KvRequestLayout.CONCEALED_SINCE;
    }

    @Override
    public void onVersion(final int previous, final int active) {
        renumbering.onVersion(active);
        room.allowTrims(active >= KvRequestLayout.TRIMS_SINCE);
        if (active >= concealsSince()) {
            parts.get().access.expectConcealed();
            publish.run();
            if (previous < concealsSince()) {
                parts.get().access.retireSecrets();
            }
        }
    }

    @Override
    public boolean hasSecrets(final DirectBuffer command, final int offset, final int length) {
        final int operation = length >= WRAPPER_LENGTH ? KvRequestLayout.operation(command, offset) : 0;
        return operation == KvRequestLayout.AS_USER || operation == KvRequestLayout.LOGIN;
    }

    @Override
    public void conceal(final MutableDirectBuffer command, final int offset, final int length) {
        concealOuter(command, offset, length);
        // The store rejects deeper nesting.
        if (KvRequestLayout.operation(command, offset) == KvRequestLayout.AS_USER
                && hasSecrets(command, offset + WRAPPER_LENGTH, length - WRAPPER_LENGTH)) {
            concealOuter(command, offset + WRAPPER_LENGTH, length - WRAPPER_LENGTH);
        }
    }

    private void concealOuter(final MutableDirectBuffer command, final int offset, final int length) {
        final int tokenOffset = offset + KvRequestLayout.HEADER_LENGTH;
        final byte[] token = KvTokens.bytes(command, tokenOffset, KvLogins.TOKEN_LENGTH);
        if (KvRequestLayout.operation(command, offset) == KvRequestLayout.AS_USER) {
            command.putBytes(tokenOffset, parts.get().access.callers().stored(token));
        } else if (length >= WRAPPER_LENGTH + KvPasswordKeys.KEY_LENGTH) {
            final int keyOffset = offset + WRAPPER_LENGTH;
            command.putBytes(tokenOffset, KvTokens.hash(token));
            command.putBytes(
                    keyOffset, KvPasswordKeys.hash(KvTokens.bytes(command, keyOffset, KvPasswordKeys.KEY_LENGTH)));
        }
    }

    @Override
    public UUID ownKey() {
        return keys.own();
    }

    @Override
    public void onPeerKey(final int peerId, final UUID key) {
        keys.onPeerKey(peerId, key);
    }

    @Override
    public Login loginOf(final String user, final byte[] credentials, final long nowMs) {
        return parts.get().access.callers().loginOf(user, credentials, nowMs);
    }

    @Override
    public Login loginOf(final String user, final DirectBuffer command, final int offset) {
        final int length =
                KvRequestLayout.operation(command, offset) == KvRequestLayout.AS_USER ? KvLogins.TOKEN_LENGTH : 0;
        // An expired token is refused when the command is applied, with the status that makes its client log in again.
        return loginOf(user, KvTokens.bytes(command, offset + KvRequestLayout.HEADER_LENGTH, length), Long.MIN_VALUE);
    }

    @Override
    public boolean isOfMember(final byte[] credentials) {
        return keys.isOfMember(credentials);
    }

    @Override
    public boolean needsAdministrator(final DirectBuffer command, final int offset, final int length) {
        return switch (innerOperation(command, offset, length)) {
            case KvRequestLayout.COMPACT,
                    KvRequestLayout.LIMIT_HISTORY,
                    KvRequestLayout.CHANGE_RIGHTS,
                    KvRequestLayout.SET_STRICT,
                    KvRequestLayout.SET_SECRET,
                    KvRequestLayout.RAISE_ALARM,
                    KvRequestLayout.DISARM_ALARM ->
                // A wrapper of the store may have commands of its own.
                request.wrap(command, offset, length) == KvStatus.OK;
            default -> false;
        };
    }

    @Override
    public Denial forbidden(final int version) {
        return KvDenials.forbidden(version);
    }

    private static int innerOperation(final DirectBuffer command, final int offset, final int length) {
        final int operation = length > 0 ? KvRequestLayout.operation(command, offset) : 0;
        return operation == KvRequestLayout.AS_USER && length > WRAPPER_LENGTH
                ? KvRequestLayout.operation(command, offset + WRAPPER_LENGTH)
                : operation;
    }

    @Override
    public boolean changesRights(final DirectBuffer command, final int offset, final int length) {
        final int operation = innerOperation(command, offset, length);
        return operation == KvRequestLayout.CHANGE_RIGHTS
                || operation == KvRequestLayout.SET_STRICT
                || operation == KvRequestLayout.SET_SECRET;
    }

    @Override
    public @Nullable Denial screen(
            final String user, final int version, final DirectBuffer command, final int offset, final int length) {
        return version < KvRequestLayout.STRICT_ACCESS_SINCE
                ? null
                : KvDenials.of(parts.get().access.callers().identify(user, command, offset, length));
    }
}
