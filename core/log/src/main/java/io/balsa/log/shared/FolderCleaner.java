package io.balsa.log.shared;

import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.HostLayout;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.Agent;

/** Deletes the folders of removed groups. Threading: the duty cycle adds and polls, and a thread for disk work runs the agent. */
final class FolderCleaner implements Agent {
    private static final Logger LOGGER = Logs.named("io.balsa.log");
    private static final int STEP_GROUPS = 64;

    private record Removal(int groupId, Runnable done) {}

    private final HostLayout layout;
    private final Runnable wakeLoop;
    private final Queue<Removal> due = new ConcurrentLinkedQueue<>();
    private final Queue<Removal> ended = new ConcurrentLinkedQueue<>();
    private boolean hasFailed;

    FolderCleaner(final HostLayout layout, final Runnable wakeLoop) {
        this.layout = layout;
        this.wakeLoop = wakeLoop;
    }

    void add(final int groupId, final Runnable done) {
        due.add(new Removal(groupId, done));
    }

    @Override
    public int doWork() {
        if (due.isEmpty()) {
            return 0;
        }
        final List<Removal> step = new ArrayList<>();
        while (step.size() < STEP_GROUPS && !due.isEmpty()) {
            step.add(due.remove());
        }
        if (!tryDelete(step)) {
            due.addAll(step);
            return 0;
        }
        sync();
        ended.addAll(step);
        wakeLoop.run();
        return step.size();
    }

    /** The other groups do not need these files, so a failure only delays the removals. */
    private boolean tryDelete(final List<Removal> step) {
        try {
            step.forEach(removal -> deleteFolder(removal.groupId));
            hasFailed = false;
        } catch (final StorageException e) {
            if (!hasFailed) {
                LOGGER.log(Level.WARNING, e.getMessage() + "; the host keeps trying");
            }
            hasFailed = true;
        }
        return !hasFailed;
    }

    void delete(final int[] groupIds) {
        Arrays.stream(groupIds).forEach(this::deleteFolder);
        sync();
    }

    private void deleteFolder(final int groupId) {
        try {
            Folders.delete(layout.disk(), layout.directoryOf(groupId));
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Makes the deletions durable, so that a later replica of a group never finds a part of the old files. */
    private void sync() {
        try {
            layout.disk().createDirectories(layout.groups());
            layout.disk().syncDirectory(layout.groups());
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    private StorageException failure(final IOException cause) {
        return StorageException.of("the files of a removed group cannot be deleted", layout.groups(), cause);
    }

    boolean isPending() {
        return !ended.isEmpty();
    }

    int poll() {
        int count = 0;
        for (; isPending(); count++) {
            ended.remove().done().run();
        }
        return count;
    }

    @Override
    public String roleName() {
        return "group-folders";
    }
}
