package io.balsa.kv.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvStatus;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.util.HexFormat;
import org.agrona.DirectBuffer;

/** Formats keys, values and requests as readable text. */
public final class KvText {
    private static final int SHOWN_LENGTH = 48;

    private KvText() {}

    /** Describes a request to the store. Bytes that are not a valid request are shown as quoted text or hexadecimal digits. */
    public static String request(final DirectBuffer source, final int offset, final int length) {
        final KvRequest request = new KvRequest();
        if (request.wrap(source, offset, length) != KvStatus.OK) {
            return bytes(source, offset, length);
        }
        if (request.operation() != KvRequestLayout.AS_USER) {
            return text(request);
        }
        final boolean isValid = request.wrap(source, request.valueOffset(), request.valueLength()) == KvStatus.OK;
        return isValid ? "AS USER " + text(request) : "AS USER";
    }

    private static String text(final KvRequest request) {
        final DirectBuffer buffer = request.buffer();
        final String key = bytes(buffer, request.keyOffset(), request.keyLength());
        final String value = bytes(buffer, request.valueOffset(), request.valueLength());
        return switch (request.operation()) {
            case KvRequestLayout.PUT -> "PUT " + key + " " + value;
            case KvRequestLayout.APPEND -> "APPEND " + key + " " + value;
            case KvRequestLayout.DELETE -> "DELETE " + key;
            case KvRequestLayout.DELETE_IF_VERSION -> "DELETE " + key + " version=" + request.argument();
            case KvRequestLayout.DELETE_IF_VALUE -> "DELETE " + key + " value=" + value;
            case KvRequestLayout.COMPARE_VERSION -> "CAS " + key + " version=" + request.argument() + " " + value;
            case KvRequestLayout.COMPARE_VALUE ->
                "CAS " + key + " " + bytes(buffer, request.expectedOffset(), request.expectedLength()) + " " + value;
            // Omit the contents of these requests, because tokens and passwords are secret.
            case KvRequestLayout.AS_USER -> "AS USER";
            case KvRequestLayout.LOGIN -> "LOGIN " + name(loginName(request));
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

    /** Formats a user name for output. The result has no control characters, so a name cannot fake a line of output. */
    public static String name(final String user) {
        return user.replaceAll("\\p{Cc}", "?");
    }

    private static String loginName(final KvRequest login) {
        final int skipped = KvLogins.TOKEN_LENGTH + KvPasswordKeys.KEY_LENGTH;
        return login.buffer().getStringWithoutLengthUtf8(login.valueOffset() + skipped, login.valueLength() - skipped);
    }

    /** Returns the first bytes as quoted text, or as hexadecimal digits if they are not UTF-8 or contain control characters. */
    public static String bytes(final DirectBuffer buffer, final int offset, final int length) {
        if (length == 0) {
            return "";
        }
        final byte[] shown = new byte[Math.min(length, SHOWN_LENGTH)];
        buffer.getBytes(offset, shown);
        final String rest = length > shown.length ? "... (" + length + " bytes)" : "";
        final CharBuffer text = CharBuffer.allocate(shown.length);
        final boolean isText = !UTF_8.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .decode(ByteBuffer.wrap(shown), text, rest.isEmpty())
                        .isError()
                && text.flip().chars().noneMatch(Character::isISOControl);
        return (isText ? "\"" + text + "\"" : "0x" + HexFormat.of().formatHex(shown)) + rest;
    }
}
