package io.balsa.faults.run;

import java.io.IOException;

/** One kind of fault. */
public record Fault(String name, Reach reach, Action action) {
    /** What a fault strikes. */
    public enum Reach {
        SERVER,
        /** The time of day of one server. */
        CLOCK,
        /** So many servers that a group may have no majority. */
        SEVERAL,
        CLIENT
    }

    /** Strikes, waits and repairs. */
    @FunctionalInterface
    public interface Action {
        /** Returns whether the fault has really taken effect. */
        boolean strike(Server target, long ms) throws IOException;
    }
}
