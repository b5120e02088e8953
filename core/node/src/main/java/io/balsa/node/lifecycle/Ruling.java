package io.balsa.node.lifecycle;

/** A decision of {@link LifeRules}: found, join, do nothing, wait, or refuse for one of four reasons. */
public enum Ruling {
    /** Store a replica that may vote at once. */
    FOUND("", ""),
    /** Store an empty replica that votes only after it has caught up. */
    JOIN("", ""),
    NOTHING("", ""),
    /** Ask the other hosts, or ask them again. */
    WAIT("too few hosts answer to tell whether the id is in use", "start the other hosts, or drain the lost ones"),
    REFUSE_TAKEN("another group has or had this id, or is being created with it", "choose another id"),
    REFUSE_REMOVED(
            "the group was removed from this host", "choose another id, or use join if the group runs on other hosts"),
    REFUSE_ENDED("the group was removed from all hosts", "choose another id"),
    REFUSE_NO_DATA(
            "the host has no data, and reaches no host that knows the groups",
            "start the other hosts, and try again. For a new cluster, remove cluster.exists=1");

    private final String problem;
    private final String advice;

    Ruling(final String problem, final String advice) {
        this.problem = problem;
        this.advice = advice;
    }

    /** Returns the error for a wait or a refusal. */
    public IllegalStateException toException(final String facts) {
        return new IllegalStateException(problem + ": " + facts + "; " + advice);
    }
}
