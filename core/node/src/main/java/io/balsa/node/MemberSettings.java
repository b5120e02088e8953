package io.balsa.node;

import io.balsa.network.PeerAddress;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Interprets the addresses of members. Threading: stateless. */
public final class MemberSettings {
    private static final Pattern WILDCARD = Pattern.compile("\\[?[0.:]+]?");

    private MemberSettings() {}

    /** Returns the entry of a node, or null. */
    public static @Nullable Member find(final List<Member> members, final int nodeId) {
        return members.stream()
                .filter(member -> member.nodeId() == nodeId)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the host stands for all addresses of a machine, such as 0.0.0.0. Other machines cannot connect to such an address. */
    public static boolean isWildcard(final Member member) {
        return WILDCARD.matcher(member.host()).matches();
    }

    /** Returns the address at which the other members reach a member. */
    public static PeerAddress peerAddress(final Member member) {
        return new PeerAddress(member.nodeId(), member.host(), member.peerPort());
    }
}
