package io.balsa.kv.protocol;

import io.balsa.codec.PrintableText;
import io.balsa.kv.KvStatus;
import org.agrona.DirectBuffer;

/** Formats requests as readable text. */
public final class KvText {
    private static final int SHOWN_COMMAND_BYTES = 200;

    private KvText() {}

    /** Describes a request to the store. Bytes that are not a valid request are shown as quoted text or hexadecimal digits. */
    public static String request(final DirectBuffer source, final int offset, final int length) {
        return request(source, offset, length, false);
    }

    /** @param isFull whether to shorten nothing; secrets are still left out */
    public static String request(final DirectBuffer source, final int offset, final int length, final boolean isFull) {
        final KvRequest request = new KvRequest();
        if (request.wrap(source, offset, length) != KvStatus.OK) {
            return PrintableText.command(source, offset, length, isFull ? length : SHOWN_COMMAND_BYTES);
        }
        if (request.operation() != KvRequestLayout.AS_USER) {
            return text(request, isFull);
        }
        final boolean isValid = request.wrap(source, request.valueOffset(), request.valueLength()) == KvStatus.OK;
        return isValid ? "AS USER " + text(request, isFull) : "AS USER";
    }

    private static String text(final KvRequest request, final boolean isFull) {
        final int limit = isFull ? Integer.MAX_VALUE : PrintableText.SHOWN_LENGTH;
        final DirectBuffer buffer = request.buffer();
        final String key = PrintableText.bytes(buffer, request.keyOffset(), request.keyLength(), limit);
        final String value = PrintableText.bytes(buffer, request.valueOffset(), request.valueLength(), limit);
        return switch (request.operation()) {
            case KvRequestLayout.PUT -> "PUT " + key + " " + value;
            case KvRequestLayout.APPEND -> "APPEND " + key + " " + value;
            case KvRequestLayout.DELETE -> "DELETE " + key;
            case KvRequestLayout.DELETE_IF_VERSION -> "DELETE " + key + " version=" + request.argument();
            case KvRequestLayout.DELETE_IF_VALUE -> "DELETE " + key + " value=" + value;
            case KvRequestLayout.COMPARE_VERSION -> "CAS " + key + " version=" + request.argument() + " " + value;
            case KvRequestLayout.COMPARE_VALUE ->
                "CAS " + key + " "
                        + PrintableText.bytes(buffer, request.expectedOffset(), request.expectedLength(), limit) + " "
                        + value;
            // Omit the contents of these requests, because tokens and passwords are secret.
            case KvRequestLayout.AS_USER -> "AS USER";
            case KvRequestLayout.LOGIN -> "LOGIN " + PrintableText.name(loginName(request));
            case KvRequestLayout.CHANGE_RIGHTS -> "CHANGE RIGHTS";
            case KvRequestLayout.SET_SECRET -> "SET SECRET";
            case KvRequestLayout.REPLACE_KEY -> "REPLACE KEY";
            case KvRequestLayout.SET_STRICT -> "SET STRICT " + (request.argument() == 1 ? "on" : "off");
            case KvRequestLayout.REFUSED ->
                "REFUSED " + KvDenials.statusOf(request.argument(), KvRequestLayout.COMMAND_VERSION);
            case KvRequestLayout.TRANSACTION ->
                "TRANSACTION "
                        + (KvBlockCheck.isTransaction(buffer, request.valueOffset(), request.valueLength())
                                ? KvTxnText.of(buffer, request.valueOffset(), isFull)
                                : value);
            case KvRequestLayout.RAISE_ALARM -> "RAISE ALARM member=" + request.argument();
            case KvRequestLayout.DISARM_ALARM -> "DISARM ALARM member=" + request.argument();
            case KvRequestLayout.COMPACT -> "COMPACT revision=" + request.argument();
            case KvRequestLayout.LIMIT_HISTORY ->
                "LIMIT HISTORY " + KvHistory.limits(request.buffer(), request.valueOffset());
            default -> "operation=" + request.operation() + " " + key;
        };
    }

    private static String loginName(final KvRequest login) {
        final int skipped = KvLogins.TOKEN_LENGTH + KvPasswordKeys.KEY_LENGTH;
        return login.buffer().getStringWithoutLengthUtf8(login.valueOffset() + skipped, login.valueLength() - skipped);
    }
}
