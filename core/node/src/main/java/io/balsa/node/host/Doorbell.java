package io.balsa.node.host;

import io.balsa.node.Arrivals;

/** Lets other threads wake a loop. It exists before the loop, because the loop's storage needs it. Threading: any thread. */
public final class Doorbell {
    private final Arrivals arrivals;
    private volatile boolean isRung;
    private volatile Runnable afterSync = () -> {};

    public Doorbell(final Arrivals arrivals) {
        this.arrivals = arrivals;
    }

    public Arrivals arrivals() {
        return arrivals;
    }

    /** Asks for one more cycle. The caller must publish the work first. */
    public void ring() {
        isRung = true;
        arrivals.wakeUp();
    }

    public boolean isRung() {
        return isRung;
    }

    /** Called by the loop before it looks for work. */
    public void clear() {
        if (isRung) {
            isRung = false;
        }
    }

    void runAfterSyncs(final Runnable action) {
        afterSync = action;
    }

    /** Called on a thread that syncs the log. */
    public void onSynced() {
        arrivals.wakeUp();
        afterSync.run();
    }
}
