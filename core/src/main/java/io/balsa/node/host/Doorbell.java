package io.balsa.node.host;

import io.balsa.node.Arrivals;

/** Lets other threads wake a loop. It exists before the loop, because the loop's storage needs it. Threading: any thread. */
final class Doorbell {
    private final Arrivals arrivals;
    private volatile boolean isRung;
    private volatile Runnable afterSync = () -> {};

    Doorbell(final Arrivals arrivals) {
        this.arrivals = arrivals;
    }

    Arrivals arrivals() {
        return arrivals;
    }

    /** Asks for one more cycle. The caller must publish the work first. */
    void ring() {
        isRung = true;
        arrivals.wakeUp();
    }

    boolean isRung() {
        return isRung;
    }

    /** Called by the loop before it looks for work. */
    void clear() {
        if (isRung) {
            isRung = false;
        }
    }

    void runAfterSyncs(final Runnable action) {
        afterSync = action;
    }

    /** Called on a thread that syncs the log. */
    void onSynced() {
        arrivals.wakeUp();
        afterSync.run();
    }
}
