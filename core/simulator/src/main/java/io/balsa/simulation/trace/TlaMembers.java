package io.balsa.simulation.trace;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The current members of a node, by id. The specification changes only one member at a time. */
record TlaMembers(List<String> voters, List<String> learners) {
    private static final Pattern VOTERS = Pattern.compile("voters=\\(([\\d ]*)\\)");
    private static final Pattern LEARNERS = Pattern.compile("learners=\\(([\\d ]*)\\)");

    /** Parses the text of {@link io.balsa.simulation.RunTrace#onMembership}; returns null if the specification cannot express such a membership. */
    static @Nullable TlaMembers of(final String membership) {
        final boolean isSimple = !membership.contains("&&") && !membership.contains("witnesses");
        return isSimple ? new TlaMembers(find(VOTERS, membership), find(LEARNERS, membership)) : null;
    }

    private static List<String> find(final Pattern pattern, final String membership) {
        final Matcher found = pattern.matcher(membership);
        return found.find() && !found.group(1).isEmpty()
                ? List.of(found.group(1).split(" "))
                : List.of();
    }

    boolean contain(final int nodeId) {
        final String name = Integer.toString(nodeId);
        return voters.contains(name) || learners.contains(name);
    }

    /** Returns the specification's name for a change described by {@link io.balsa.simulation.service.EntrySummary}, or null if there is none. */
    @Nullable
    String actionOf(final String change) {
        final String name = nodeOf(change);
        final boolean isVoter = voters.contains(name);
        final boolean isMember = isVoter || learners.contains(name);
        if (change.equals("+" + name)) {
            return isVoter ? null : "AddNewServer";
        }
        if (change.equals("-" + name)) {
            return isMember ? "RemoveServer" : null;
        }
        return change.equals("learner " + name) && !isMember ? "AddLearner" : null;
    }

    /** Returns the id of the added or removed node. */
    static String nodeOf(final String change) {
        return change.replaceAll("\\D", "");
    }
}
