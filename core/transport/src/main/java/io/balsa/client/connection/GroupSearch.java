package io.balsa.client.connection;

import io.balsa.link.MemberAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link LeaderSearch} that looks for any replica of a group, and decides that there is none. A host without a replica names
 * the hosts that have one, or else those that may. Such a report gives <em>leads</em>: the hosts that are worth asking.
 *
 * <p>Threading: one owner.
 */
final class GroupSearch {
    /** Time in which a host learns of a new replica elsewhere, or notices that the other host is silent. */
    private static final long NEWS_NS = 450_000_000L;

    /** It is faster to ask fewer hosts than this, than to wait for their news. */
    private static final int MANY_HOSTS = 5;

    /** Why the client asks the current host. A report replaces the leads only with better ones, so each round ends. */
    private enum Reason {
        IN_TURN,
        NOT_RULED_OUT,
        HAS_GROUP
    }

    /** For each host that was tried since the first denial of the group, whether it has denied it. Null without a denial. */
    private @Nullable Map<MemberAddress, Boolean> denials;

    private @Nullable MemberAddress lastWithGroup;
    private long withoutGroupSinceNs;
    private List<MemberAddress> leads = List.of();
    private Reason reason = Reason.IN_TURN;
    /** The hosts that lack the group, according to the current host. */
    private Set<MemberAddress> ruledOut = Set.of();

    void onPresent(final List<MemberAddress> hosts) {
        denials = null;
        if (reason != Reason.HAS_GROUP) {
            reason = Reason.HAS_GROUP;
            leads = hosts;
        }
    }

    /** Returns whether the report begins a round. */
    boolean onAbsent(final MemberAddress reporter, final Set<MemberAddress> hosts, final List<MemberAddress> all) {
        if (hosts.size() < MANY_HOSTS || reason == Reason.HAS_GROUP) {
            return false;
        }
        final boolean beginsRound = reason == Reason.IN_TURN;
        reason = Reason.NOT_RULED_OUT;
        ruledOut = hosts;
        leads = (beginsRound ? all : leads)
                .stream()
                        .filter(host -> !host.equals(reporter) && !ruledOut.contains(host))
                        .toList();
        return beginsRound;
    }

    /** Returns whether the client has asked all leads of a report. */
    boolean isRoundOver() {
        return reason != Reason.IN_TURN && leads.isEmpty();
    }

    boolean hasLead() {
        return !leads.isEmpty();
    }

    /** Returns the next host to ask, or null if any will do. */
    @Nullable
    MemberAddress nextLead() {
        if (leads.isEmpty()) {
            reason = Reason.IN_TURN;
            return null;
        }
        final MemberAddress lead = leads.get(0);
        leads = List.copyOf(leads.subList(1, leads.size()));
        return lead;
    }

    void dropLeads() {
        leads = List.of();
        reason = Reason.IN_TURN;
    }

    /** See {@link LeaderSearch#onGroupDenied}. */
    @Nullable
    List<MemberAddress> onDenied(
            final MemberAddress host, final List<MemberAddress> all, final long askedNs, final long patienceNs) {
        if (denials == null) {
            denials = new HashMap<>();
            withoutGroupSinceNs = askedNs;
        }
        final Map<MemberAddress, Boolean> tried = denials;
        final long searchedNs = askedNs - withoutGroupSinceNs;
        tried.put(host, true);
        if (searchedNs >= Math.min(NEWS_NS, patienceNs)) {
            ruledOut.forEach(other -> tried.put(other, true));
        }
        ruledOut = Set.of();
        lastWithGroup = tried.getOrDefault(lastWithGroup, false) ? null : lastWithGroup;
        final boolean waitsForSilent = lastWithGroup != null || searchedNs < patienceNs;
        final List<MemberAddress> silent = all.stream()
                .filter(member -> !tried.getOrDefault(member, false))
                .toList();
        if (!silent.isEmpty() && (waitsForSilent || !tried.keySet().containsAll(silent))) {
            return null;
        }
        denials = null;
        return silent;
    }

    void onKnown(final MemberAddress host) {
        denials = null;
        lastWithGroup = host;
    }

    void onFailed(final MemberAddress host) {
        if (denials != null) {
            denials.putIfAbsent(host, false);
        }
    }

    long withoutGroupSinceNs() {
        return withoutGroupSinceNs;
    }
}
