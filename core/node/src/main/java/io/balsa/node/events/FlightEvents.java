package io.balsa.node.events;

import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/**
 * Writes rare events to the JDK's Flight Recorder, so that a recording shows them beside garbage collections and I/O. If no recording is
 * running, an event costs almost nothing.
 *
 * <p>Threading: stateless.
 */
public final class FlightEvents {
    /** A pause of at least this length counts as a stall. Such a pause can delay heartbeats. */
    public static final long STALL_NS = 100_000_000L;

    /** Whether this Java runtime contains the Flight Recorder. A custom runtime, such as one built with jlink, may lack it. */
    private static final boolean IS_AVAILABLE =
            ModuleLayer.boot().findModule("jdk.jfr").isPresent();

    private FlightEvents() {}

    /** Records a change of the role, the term or the leader. */
    public static void roleChanged(final int nodeId, final String role, final long term, final int leaderId) {
        if (isRecorderStarted()) {
            final RoleChangeEvent event = new RoleChangeEvent();
            event.nodeId = nodeId;
            event.role = role;
            event.term = term;
            event.leaderId = leaderId;
            event.commit();
        }
    }

    /** Records work that took at least {@link #STALL_NS}. */
    public static void stalled(final int nodeId, final String work, final long timeNs) {
        if (isRecorderStarted()) {
            final StallEvent event = new StallEvent();
            event.nodeId = nodeId;
            event.work = work;
            event.timeNs = timeNs;
            event.commit();
        }
    }

    /** Records that a snapshot was written, received or installed. */
    public static void snapshot(final int nodeId, final String action, final long index, final long lengthBytes) {
        if (isRecorderStarted()) {
            final SnapshotEvent event = new SnapshotEvent();
            event.nodeId = nodeId;
            event.action = action;
            event.index = index;
            event.lengthBytes = lengthBytes;
            event.commit();
        }
    }

    /**
     * Returns whether the Flight Recorder was started. The check avoids using event classes when nothing is recorded. Their first use loads
     * much of the recorder's code, which would pause a node at its first election.
     */
    private static boolean isRecorderStarted() {
        return IS_AVAILABLE && FlightRecorder.isInitialized();
    }

    @Name("io.balsa.RoleChange")
    @Label("Role Change")
    @Description(
            "The role, the term or the leader of a node has changed. Each election causes several of these events.")
    @Category("Balsa")
    @StackTrace(false)
    static final class RoleChangeEvent extends Event {
        @Label("Node")
        int nodeId;

        @Label("Role")
        String role = "";

        @Label("Term")
        long term;

        @Label("Leader")
        @Description("0 if not known")
        int leaderId;
    }

    @Name("io.balsa.Stall")
    @Label("Stall")
    @Description("A sync of the log, or a cycle of the node's main thread, took 100 ms or longer.")
    @Category("Balsa")
    @StackTrace(false)
    static final class StallEvent extends Event {
        @Label("Node")
        int nodeId;

        @Label("Work")
        String work = "";

        @Label("Time")
        @Timespan(Timespan.NANOSECONDS)
        long timeNs;
    }

    @Name("io.balsa.Snapshot")
    @Label("Snapshot")
    @Description("A node has written, received or installed a snapshot.")
    @Category("Balsa")
    @StackTrace(false)
    static final class SnapshotEvent extends Event {
        @Label("Node")
        int nodeId;

        @Label("Action")
        String action = "";

        @Label("Last Log Index")
        long index;

        @Label("Length")
        @DataAmount
        long lengthBytes;
    }
}
