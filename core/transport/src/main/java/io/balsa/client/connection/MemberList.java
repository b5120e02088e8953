package io.balsa.client.connection;

import io.balsa.codec.sbe.client.ClientWelcomeDecoder;
import io.balsa.link.MemberAddress;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the addresses of the other members. A node sends them in its welcome message, and again whenever they change. */
public final class MemberList {
    private MemberList() {}

    /**
     * Returns the member addresses in a welcome message as text. The text is empty for a node of an older release.
     *
     * @param welcome the message; the caller has already read the leader's address from it
     * @param end offset of the end of the message
     */
    static String text(final ClientWelcomeDecoder welcome, final int end) {
        final int textOffset = welcome.limit() + ClientWelcomeDecoder.memberAddressesHeaderLength();
        final boolean hasList = textOffset < end && textOffset + welcome.memberAddressesLength() <= end;
        return hasList ? welcome.memberAddresses() : "";
    }

    /** Parses the list, and returns the ids of the members without an address. */
    public static List<Integer> withoutAddress(final String text) {
        return Stream.of(text.split(",", -1))
                .filter(member -> member.matches("\\d{1,9}="))
                .map(member -> Integer.valueOf(member.replace("=", "")))
                .toList();
    }

    /** Parses the list, and returns the client addresses by node id. Skips invalid addresses. */
    public static SortedMap<Integer, MemberAddress> of(final String text) {
        final SortedMap<Integer, MemberAddress> members = new TreeMap<>();
        for (final String member : text.split(",", -1)) {
            add(member, members);
        }
        return members;
    }

    private static void add(final String member, final SortedMap<Integer, MemberAddress> members) {
        final int idLength = Math.max(0, member.indexOf('='));
        try {
            members.put(
                    Integer.valueOf(member.substring(0, idLength)),
                    MemberAddress.parse(member.substring(idLength + 1)));
        } catch (final IllegalArgumentException e) {
            // Skip this member. The client still has the leader's address and the addresses from the client's settings.
        }
    }
}
