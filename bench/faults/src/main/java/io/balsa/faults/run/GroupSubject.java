package io.balsa.faults.run;

import java.io.IOException;
import java.nio.file.Path;

/** A system of hosts, whose groups begin and end. Its run includes a {@link Life}. */
public interface GroupSubject extends Subject {
    HostOperator operator();

    /** Ends the drains that accompany the faults, and waits for the last one. */
    void stopMoves();

    /** Adds groups that the workload does not use, and waits until they exist. */
    SpareGroups addGroups();

    /** Makes a group split, and waits for its child. */
    void awaitSplit();

    /** Writes a backup into a new folder, and checks that it is complete. The workload has ended. */
    void backUp(Path folder) throws IOException;
}
