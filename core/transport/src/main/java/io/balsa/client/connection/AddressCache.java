package io.balsa.client.connection;

import io.balsa.link.MemberAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the addresses that nodes report. Thousands of groups report the same few texts, so each text is parsed once.
 *
 * <p>Threading: one owner.
 */
public final class AddressCache {
    private static final int MOST_TEXTS = 1024;

    private final Map<String, MemberAddress> addresses = new HashMap<>();
    private final Map<String, List<MemberAddress>> lists = new HashMap<>();

    /** See {@link MemberAddress#parse}. */
    public MemberAddress address(final String text) {
        return bounded(addresses).computeIfAbsent(text, MemberAddress::parse);
    }

    /** Returns the addresses of a {@link MemberList}, in the order of the node ids. */
    public List<MemberAddress> members(final String text) {
        return bounded(lists)
                .computeIfAbsent(text, key -> List.copyOf(MemberList.of(key).values()));
    }

    private static <T> Map<String, T> bounded(final Map<String, T> cache) {
        if (cache.size() >= MOST_TEXTS) {
            cache.clear();
        }
        return cache;
    }
}
