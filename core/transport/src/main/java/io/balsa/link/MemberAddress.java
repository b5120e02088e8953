package io.balsa.link;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The host of a cluster member, and one of the member's ports.
 *
 * @param host name or address; an IPv6 address is written in brackets
 * @param port the port, 1 to 65535
 */
public record MemberAddress(String host, int port) {
    private static final int MAX_PORT = 65_535;
    /**
     * Matches characters that cannot be in a host name. A text with these characters is probably a URL, an entry of the setting
     * {@code members}, or several addresses.
     */
    private static final Pattern OF_NO_HOST = Pattern.compile("[\\s;=/]");

    /** Matches an address with two ports, which is the format in a node's settings. */
    private static final Pattern WITH_TWO_PORTS = Pattern.compile("([^:]+|\\[.*]):\\d+:\\d+");

    /** Matches a mistyped address, such as 10.0.0.300. Java would treat it as a host name and ask a name server. */
    private static final Pattern WITH_TOO_HIGH_A_NUMBER =
            Pattern.compile("(?=(\\d+\\.){3}\\d+:)(\\d+\\.)*(25[6-9]|2[6-9]\\d|[3-9]\\d\\d|\\d{4,})[.:].*");

    /**
     * Matches each host that Java accepts without a DNS lookup. Such a host is either four numbers up to 255, or a text that starts like an
     * IPv6 address and contains a colon. For example, 10.0.0.256 does not match, because Java treats it as a host name.
     */
    private static final Pattern NUMERIC;

    static {
        final String part = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
        NUMERIC = Pattern.compile("(" + part + "\\.){3}" + part + "|[0-9a-fA-F:].*:.*|\\[.*:.*]");
    }

    /**
     * Parses {@code host:port}.
     *
     * @throws IllegalArgumentException if the text is not an address
     */
    public static MemberAddress parse(final String text) {
        final String trimmed = text.trim();
        final int colon = trimmed.lastIndexOf(':');
        if (colon < 1 || OF_NO_HOST.matcher(trimmed).find()) {
            throw malformed(text);
        }
        if (WITH_TWO_PORTS.matcher(trimmed).matches()) {
            throw new IllegalArgumentException("not an address: \"" + text
                    + "\"; write only the host and the client port, which is the second of the two ports");
        }
        if (WITH_TOO_HIGH_A_NUMBER.matcher(trimmed).matches()) {
            throw new IllegalArgumentException(
                    "not an address: \"" + text + "\"; write host:port, with numbers up to 255 in the host");
        }
        try {
            final int port = Integer.parseInt(trimmed.substring(colon + 1));
            if (port < 1 || port > MAX_PORT) {
                throw malformed(text);
            }
            return new MemberAddress(trimmed.substring(0, colon), port);
        } catch (final NumberFormatException e) {
            throw malformed(text);
        }
    }

    /** Returns whether the host is a numeric address, not a name. */
    public boolean isNumeric() {
        return NUMERIC.matcher(host).matches();
    }

    /** Resolves the host name. Blocks during the lookup, unless the host {@link #isNumeric}. */
    public InetSocketAddress resolve() {
        return new InetSocketAddress(host, port);
    }

    /** Like {@link #resolve}, but returns all addresses of the name. An unknown name has one unresolved address. */
    public List<InetSocketAddress> resolveAll() {
        try {
            final List<InetSocketAddress> all = new ArrayList<>();
            for (final InetAddress each : InetAddress.getAllByName(host)) {
                all.add(new InetSocketAddress(each, port));
            }
            return List.copyOf(all);
        } catch (final UnknownHostException e) {
            return List.of(InetSocketAddress.createUnresolved(host, port));
        }
    }

    /**
     * Returns the same address with a different mix of upper and lower case in the host name. Name servers do not distinguish upper and
     * lower case (RFC 4343), but Java's address cache does.
     *
     * @param number selects the upper-case letters: bit 0 for the first letter, bit 1 for the second letter, and so on
     */
    public MemberAddress spelled(final long number) {
        final StringBuilder spelled = new StringBuilder(host.length());
        long bits = number;
        for (int i = 0; i < host.length(); i++) {
            final char character = host.charAt(i);
            final boolean isLetter = Character.isLetter(character);
            spelled.append(
                    isLetter && (bits & 1) == 1 ? Character.toUpperCase(character) : Character.toLowerCase(character));
            bits >>>= isLetter ? 1 : 0;
        }
        return new MemberAddress(spelled.toString(), port);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }

    private static IllegalArgumentException malformed(final String text) {
        return new IllegalArgumentException("not an address: \"" + text + "\"; write host:port with a port from 1 to "
                + MAX_PORT + ", and a comma between two addresses");
    }

    /** The methods that a record gets by default are built at their first call, which delays each command-line call by 15 ms. */
    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof MemberAddress address && port == address.port && host.equals(address.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }
}
