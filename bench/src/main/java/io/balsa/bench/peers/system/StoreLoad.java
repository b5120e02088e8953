package io.balsa.bench.peers.system;

import io.balsa.compare.report.Format;
import java.util.Locale;

/**
 * What a load does in a key-value store. Each request chooses its key at random.
 *
 * @param keys number of keys that the store contains before the load starts
 * @param count number of keys in a range, or number of watchers; 0 for other kinds of load
 */
public record StoreLoad(Kind kind, int keys, int count) {
    /** The kinds of loads. */
    public enum Kind {
        /** Each request replaces a value. */
        PUT,

        /** Each request reads a range of keys, linearizably. */
        RANGE,

        /**
         * Like {@link #PUT}, but the keys are divided among watchers. A put is complete when it is answered and its watcher has received
         * the event.
         */
        WATCH,

        /** All nodes are killed and start again. */
        RECOVERY,

        /** Half of the requests read a value linearizably, and half replace one. Some keys are much more popular than others. */
        YCSB_A,

        /** Conditional puts of 2 to 10 KB with watchers, reads, paged lists, leases and compactions, as kube-apiserver sends them. */
        KUBERNETES
    }

    /** Returns a name that is unique among the loads of a run. */
    public String key() {
        return kind.name().toLowerCase(Locale.ROOT) + "-" + count + "-of-" + keys;
    }

    /** Returns a description of the load. */
    public String words() {
        return switch (kind) {
            case PUT -> "puts";
            case RANGE -> "reads of " + (count == 1 ? "1 key" : Format.count(count) + " keys");
            case WATCH -> "puts with " + Format.count(count) + " watchers";
            case RECOVERY -> Format.count(keys) + " keys";
            case YCSB_A -> "YCSB A on " + Format.count(keys) + " records";
            case KUBERNETES -> "a load like Kubernetes'";
        };
    }
}
