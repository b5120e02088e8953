package io.balsa.kv.protocol;

import io.balsa.codec.PrintableText;
import io.balsa.kv.KvStatus;
import org.agrona.DirectBuffer;

/** Formats requests as readable text. */
public final class KvText {
    private KvText() {}

    /** Describes a request to the store. Bytes that are not a valid request are shown as quoted text or hexadecimal digits. */
    public static String request(final DirectBuffer source, final int offset, final int length) {
        final KvRequest request = new KvRequest();
        if (request.wrap(source, offset, length) != KvStatus.OK) {
            return PrintableText.bytes(source, offset, length);
        }
        if (request.operation() != KvRequestLayout.AS_USER) {
            return text(request);
        }
        final boolean isValid = request.wrap(source, request.valueOffset(), request.valueLength()) == KvStatus.OK;
        return isValid ? "AS USER " + text(request) : "AS USER";
    }

    private static String text(final KvRequest request) {
        final DirectBuffer buffer = request.buffer();
        final String key = PrintableText.bytes(buffer, request.keyOffset(), request.keyLength());
        final String value = PrintableText.bytes(buffer, request.valueOffset(), request.valueLength());
        return switch (request.operation()) {
            case KvRequestLayout.PUT -> "PUT " + key + " " + value;
            case KvRequestLayout.APPEND -> "APPEND " + key + " " + value;
            case KvRequestLayout.DELETE -> "DELETE " + key;
            case KvRequestLayout.DELETE_IF_VERSION -> "DELETE " + key + " version=" + request.argument();
            case KvRequestLayout.DELETE_IF_VALUE -> "DELETE " + key + " value=" + value;
            case KvRequestLayout.COMPARE_VERSION -> "CAS " + key + " version=" + request.argument() + " " + value;
            case KvRequestLayout.COMPARE_VALUE ->
                "CAS " + key + " " + PrintableText.bytes(buffer, request.expectedOffset(), request.expectedLength())
                        + " " + value;
            // Omit the contents of these requests, because tokens and passwords are secret.
            case KvRequestLayout.AS_USER -> "AS USER";
            case KvRequestLayout.LOGIN -> "LOGIN " + PrintableText.name(loginName(request));
            case KvRequestLayout.CHANGE_RIGHTS -> "CHANGE RIGHTS";
            case KvRequestLayout.SET_SECRET -> "SET SECRET";
            case KvRequestLayout.REPLACE_KEY -> "REPLACE KEY";
            case KvRequestLayout.SET_STRICT -> "SET STRICT " + (request.argument() == 1 ? "on" : "off");
            case KvRequestLayout.REFUSED -> "REFUSED " + KvDenials.statusOf(request.argument());
            case KvRequestLayout.TRANSACTION ->
                "TRANSACTION "
                        + (KvBlockCheck.isTransaction(buffer, request.valueOffset(), request.valueLength())
                                ? KvTxnText.of(buffer, request.valueOffset())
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
