package io.balsa.etcd;

import io.balsa.kv.protocol.KvLogins;
import java.util.HexFormat;

/** Reads the tokens that clients send. Threading: stateless. */
final class Tokens {
    private static final byte[] OF_NO_USER = KvLogins.newToken();

    /** Clients of etcd 3.6 may put this before a token. */
    private static final String BEARER = "Bearer ";

    private Tokens() {}

    /** Returns the store's token. A malformed text becomes a token of no user, so the store decides about it like about any other. */
    static byte[] parse(final String given) {
        final String text = given.startsWith(BEARER) ? given.substring(BEARER.length()) : given;
        return text.length() == 2 * KvLogins.TOKEN_LENGTH && text.chars().allMatch(HexFormat::isHexDigit)
                ? HexFormat.of().parseHex(text)
                : OF_NO_USER;
    }
}
