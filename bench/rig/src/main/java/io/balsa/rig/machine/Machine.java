package io.balsa.rig.machine;

import io.balsa.rig.Child;
import io.balsa.rig.JavaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A machine that runs nodes or load generators. A {@link Path} is a file of the caller. A file of the machine is named by a string.
 *
 * <p>Threading: any.
 */
public interface Machine extends AutoCloseable {
    /** Returns the address on which processes of this machine listen. */
    String address();

    /** Returns the default program {@code java}. */
    String java();

    /** Returns the absolute path of the temporary folder, which only its owner can read. */
    String folder();

    /** Returns a second temporary folder, which is in memory if the machine has {@code /dev/shm}. */
    String memoryFolder() throws IOException;

    /** Returns the id of the process that starts the other processes. */
    long parentPid() throws IOException;

    /** Returns how far {@link System#nanoTime} of this machine is ahead of the caller's. */
    long clockAheadNs() throws IOException;

    /** Returns a port that is free for TCP and UDP, and that no recent call has returned. */
    int freePort() throws IOException;

    /** Starts a {@link io.balsa.rig.network.Relay} in front of a port of this machine, and returns the relay's port. */
    int relay(int targetPort, long delayNs) throws IOException;

    /** Makes a jar or a class directory available, and returns its entry for a class path. */
    String install(Path classes) throws IOException;

    /** Like {@link #install}, for a whole class path. */
    default List<Path> installAll(final List<Path> classPath) throws IOException {
        final List<Path> entries = new ArrayList<>();
        for (final Path entry : classPath) {
            if (Files.exists(entry)) {
                entries.add(Path.of(install(entry)));
            }
        }
        return entries;
    }

    /** Makes the classes of a program available, and returns the command that runs it on this machine. */
    default List<String> command(final JavaProgram program, final List<String> jvmFlags) throws IOException {
        return program.withJava(program.java().isEmpty() ? java() : program.java())
                .withClassPath(installAll(program.classPath()))
                .command(jvmFlags);
    }

    /** Creates a folder and its parents. */
    void createFolder(String path) throws IOException;

    /** Deletes a file, or a folder with its content, if it exists. */
    void delete(String path) throws IOException;

    /** Writes a small file. */
    void write(String file, byte[] content) throws IOException;

    /** Copies a file to the caller. Returns false if the file does not exist. */
    boolean fetch(String file, Path target) throws IOException;

    /** Starts a process that appends its output to a file, and returns its id. */
    long start(List<String> command, String log) throws IOException;

    /** Starts a process whose standard input and output belong to the caller; see {@link Child#listenTo}. */
    Child spawn(List<String> command, Path errors, Predicate<String> listener) throws IOException;

    /** Returns whether a process from {@link #start} is running. */
    boolean isRunning(long pid) throws IOException;

    /** Kills a process from {@link #start} with SIGKILL, and waits until it has ended. */
    void kill(long pid) throws IOException;

    /** Stops (SIGSTOP) or continues all started and spawned processes. */
    void pause(boolean isPaused) throws IOException;

    /** Stops or continues one process from {@link #start}. Does nothing for any other id. */
    void pauseOne(long pid, boolean isPaused) throws IOException;

    /** Calls the main method of a tool inside the JVM that serves this machine, which saves the start of another one. */
    void runTool(String mainClass, List<String> arguments) throws IOException;

    /** Returns the processor time that all started and spawned processes have used so far. */
    ProcessUse use() throws IOException;

    /** Like the total of {@link #use}, but also on systems without {@code /proc}. */
    long processorNs() throws IOException;

    /** Adds the present descendants of the processes to {@link #use}. This reads all of {@code /proc}, so call it before a load. */
    void findDescendants() throws IOException;

    /** Returns a number from a file in {@code /proc/PID}, or 0 if the process or the number does not exist. */
    long counter(long pid, String file, String name) throws IOException;

    /** Kills all processes and deletes the folders. */
    @Override
    void close() throws IOException;
}
