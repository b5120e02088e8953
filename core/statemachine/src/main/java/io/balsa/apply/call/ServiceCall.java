package io.balsa.apply.call;

/** The kinds of calls that the duty cycle makes to the code of a service. The node does nothing else during such a call. */
public enum ServiceCall {
    APPLY("apply"),
    TIMER("onTimer"),
    SESSION("onSessionOpened or onSessionClosed"),
    BATCH_END("onBatchEnd or writeBatch"),
    QUERY("query"),
    ADMISSION("canTake or checkAdministrator"),
    SNAPSHOT("beginSnapshot or save"),
    HASH("quickHash, stateHash or save"),
    LISTENER("a leadership listener"),

    /** The worker of a host makes this call, so only changes of its groups wait. */
    GROUP_LISTENER("a group listener");

    private final String methods;

    ServiceCall(final String methods) {
        this.methods = methods;
    }

    /** Returns the names of the methods, for messages. */
    public String methods() {
        return methods;
    }
}
