package io.balsa.node;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of a member of the cluster.
 *
 * @param nodeId id of the node, from 1
 * @param host name or IP address; an IPv6 address may be in brackets
 * @param peerPort port for other members, from 1 to 65535
 * @param clientPort port for clients, from 1 to 65535
 */
public record Member(int nodeId, String host, int peerPort, int clientPort) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}._-]+");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F:]*:[0-9a-fA-F:.]+(%[\\w.-]+)?|::");
    private static final Pattern FOUR_NUMBERS = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)");

    /** Matches a host with optional ports. An IPv6 address needs brackets: without them, its last parts could be mistaken for ports. */
    private static final Pattern HOST_OR_ADDRESS = Pattern.compile("([^:]+|\\[.+]|::)(?::(\\d{1,5}):(\\d{1,5}))?");

    /** Checks the values. */
    public Member {
        if (nodeId < 1 || host.isBlank() || !isPort(peerPort) || !isPort(clientPort) || peerPort == clientPort) {
            throw new IllegalArgumentException("invalid member: nodeId=" + nodeId + ", host=" + host + ", peerPort="
                    + peerPort + ", clientPort=" + clientPort + "; the id must be at least 1,"
                    + " and the two ports must differ and be between 1 and "
                    + MAX_PORT);
        }
        if (!isHost(host)) {
            throw new IllegalArgumentException("not a host: nodeId=" + nodeId + ", host=" + host
                    + "; write a host name or an IP address. In a list of members, separate the members with commas");
        }
    }

    /** Returns whether a text has the form of a host name or an IP address. Does not resolve the name. */
    private static boolean isHost(final String text) {
        final Matcher numbers = FOUR_NUMBERS.matcher(text);
        if (numbers.matches()) {
            // Check the range of each number. Java would treat 10.0.0.300 as a host name and ask a name server for it.
            return IntStream.rangeClosed(1, 4)
                    .mapToObj(numbers::group)
                    .allMatch(part -> part.length() <= 3 && Integer.parseInt(part) <= 255);
        }
        final boolean isBracketed = text.startsWith("[") && text.endsWith("]");
        return NAME.matcher(text).matches()
                || IPV6.matcher(isBracketed ? text.substring(1, text.length() - 1) : text)
                        .matches();
    }

    /**
     * Reads {@code id=host:peerPort:clientPort}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static Member parse(final String text) {
        final String trimmed = text.trim();
        final int equals = trimmed.indexOf('=');
        final int clientColon = trimmed.lastIndexOf(':');
        final int peerColon = trimmed.lastIndexOf(':', clientColon - 1);
        if (equals < 1 || peerColon <= equals) {
            throw malformed(text);
        }
        try {
            return new Member(
                    Integer.parseInt(trimmed.substring(0, equals).trim()),
                    trimmed.substring(equals + 1, peerColon).trim(),
                    Integer.parseInt(trimmed.substring(peerColon + 1, clientColon)),
                    Integer.parseInt(trimmed.substring(clientColon + 1)));
        } catch (final NumberFormatException e) {
            throw malformed(text);
        }
    }

    /**
     * Reads a setting with the form {@code host:peerPort:clientPort}, or only {@code host}.
     *
     * @param portsOf member whose ports are used if the text has none; may be null
     * @throws IllegalArgumentException if the text has another form; the message names the key
     */
    static Member ofSetting(final String key, final String text, final int nodeId, final @Nullable Member portsOf) {
        final Matcher parts = HOST_OR_ADDRESS.matcher(text);
        if (!parts.matches() || !isHost(parts.group(1))) {
            throw new IllegalArgumentException("not an address: " + key + "=" + text
                    + "; write HOST or HOST:PEER_PORT:CLIENT_PORT. Put an IPv6 address in brackets");
        }
        if (parts.group(2) != null) {
            return new Member(
                    nodeId, parts.group(1), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)));
        }
        if (portsOf == null) {
            throw new IllegalArgumentException("the ports of this node are not known: " + key + "=" + text
                    + "; the setting \"members\" does not list this node, so write HOST:PEER_PORT:CLIENT_PORT");
        }
        return new Member(nodeId, text, portsOf.peerPort, portsOf.clientPort);
    }

    /** Returns {@code host:peerPort:clientPort}. */
    public String address() {
        return host + ":" + peerPort + ":" + clientPort;
    }

    /** Returns {@code host:clientPort}. */
    public String clientAddress() {
        return host + ":" + clientPort;
    }

    /** Returns whether another member uses one of the same ports of the same host. */
    boolean sharesPort(final Member other) {
        return other.nodeId != nodeId
                && other.host.equals(host)
                && (other.peerPort == peerPort
                        || other.peerPort == clientPort
                        || other.clientPort == peerPort
                        || other.clientPort == clientPort);
    }

    /** Returns the text form that {@link #parse} reads. */
    @Override
    public String toString() {
        return nodeId + "=" + address();
    }

    private static boolean isPort(final int port) {
        return port >= 1 && port <= MAX_PORT;
    }

    private static IllegalArgumentException malformed(final String text) {
        return new IllegalArgumentException(
                "not a member: \"" + text + "\"; write id=host:peerPort:clientPort, as in 1=127.0.0.1:7001:8001");
    }
}
