package io.balsa.tools.data;

import io.balsa.disk.Disk;
import io.balsa.statemachine.StateMachine;
import io.balsa.tools.UserOption;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** The service that the scripts run. The programs use it for the few steps that must understand commands or a state. */
public interface BundledService {
    /** Describes a command in one line. The command may belong to another state machine. The buffer is borrowed. */
    String describe(DirectBuffer buffer, int offset, int length, boolean isFull);

    /** Returns an empty state machine, which the caller must close. */
    StateMachine newStateMachine();

    UserOption newUserOption();

    ChangePrinter changePrinter(PrintStream out, boolean asJson);

    /** Returns whether the file comes from another system, and {@link #importFile} should read it. */
    boolean isForeign(Path file);

    /**
     * Reads and checks a whole file of another system.
     *
     * @param newClusterId the id that the result must not have
     */
    ImportedBackup importFile(Disk disk, Path file, long newClusterId, LongConsumer progress);

    LocalClusters localClusters();

    /** Prints the changes of a key. */
    interface ChangePrinter {
        /**
         * Prints the changes. Returns a note if the log has no change of the key or may lack older changes; otherwise null.
         *
         * @param replay applies a log to a state machine, and returns the index of the snapshot at which the replay began
         * @param setting name of the setting that decides how much of the log is kept
         */
        @Nullable
        String print(String key, ToLongFunction<StateMachine> replay, String setting);
    }
}
