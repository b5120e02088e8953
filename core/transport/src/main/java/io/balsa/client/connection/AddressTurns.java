package io.balsa.client.connection;

import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes the addresses of one name in turn. The node at any of them may be down, or cut off from its leader. A name server may change their
 * order at any time, so this class remembers addresses instead of a position.
 *
 * <p>Threading: one owner.
 */
public final class AddressTurns {
    private final List<InetSocketAddress> untried = new ArrayList<>();
    private @Nullable InetSocketAddress last;

    /** Returns the address for the next connection. */
    public InetSocketAddress next(final List<InetSocketAddress> current) {
        untried.retainAll(current);
        if (untried.isEmpty()) {
            untried.addAll(current);
        }
        last = untried.remove(0);
        return last;
    }

    /** Skips the other IP version in this round. Its addresses usually lead to the same machines, and may have no route. */
    public void onAnswer() {
        untried.removeIf(other -> last != null && !isSameVersion(last, other));
    }

    /** Returns whether another machine waits for its turn in this round. */
    public boolean hasOthers() {
        return untried.stream().anyMatch(other -> last != null && isSameVersion(last, other));
    }

    /** Returns whether both addresses are of IPv4, or both of IPv6. */
    public static boolean isSameVersion(final InetSocketAddress one, final InetSocketAddress other) {
        return (one.getAddress() instanceof Inet4Address) == (other.getAddress() instanceof Inet4Address);
    }
}
