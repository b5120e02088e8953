package io.balsa.bench.peers.system;

import io.balsa.compare.report.Format;
import java.util.Locale;

/**
 * What a load does in a key-value store. Each request chooses its key at random.
 *
 * @param keys number of keys that the store contains before the load starts
 * @param count number of keys in a range, of watchers, or of the accounts that transfers use; 0 for other kinds of load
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

        /** Like {@link #YCSB_A}, with 95% reads. */
        YCSB_B,

        /** Like {@link #YCSB_A}, with only reads. */
        YCSB_C,

        /** 95% reads, mostly of the latest records, and 5% inserts. */
        YCSB_D,

        /** 95% scans of up to 100 records, and 5% inserts. */
        YCSB_E,

        /** Half of the requests read a value, and half read and replace one in a transaction. */
        YCSB_F,

        /** Each request is a transaction that moves money between two accounts. Its keys are apart from those of all other kinds. */
        TRANSFER,

        /** Like {@link #RECOVERY}, but with the cluster of the other loads. The first request reads from every part of the store. */
        RESTART,

        /** Conditional puts of 2 to 10 KB with watchers, reads, paged lists, leases and compactions, as kube-apiserver sends them. */
        KUBERNETES;

        /** Returns whether this is a workload of YCSB. */
        public boolean isYcsb() {
            return name().startsWith("YCSB_");
        }

        /** Returns the letter of a workload of YCSB, in lower case. */
        public char letter() {
            return Character.toLowerCase(name().charAt(name().length() - 1));
        }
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
            case RECOVERY, RESTART -> Format.count(keys) + " keys";
            case YCSB_A, YCSB_B, YCSB_C, YCSB_D, YCSB_E, YCSB_F ->
                kind.name().replace('_', ' ') + " on " + Format.count(keys) + " records";
            case TRANSFER -> "transfers among " + Format.count(count) + " accounts";
            case KUBERNETES -> "a load like Kubernetes'";
        };
    }
}
