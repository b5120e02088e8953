package io.balsa.log.shared;

import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.HostLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.Agent;

/** Deletes the folders of removed groups. Threading: the duty cycle adds and polls, and a thread for disk work runs the agent. */
final class FolderCleaner implements Agent {
    private static final int STEP_GROUPS = 64;

    private record Removal(int groupId, Runnable done) {}

    private final HostLayout layout;
    private final Runnable wakeLoop;
    private final Queue<Removal> due = new ConcurrentLinkedQueue<>();
    private final Queue<Removal> ended = new ConcurrentLinkedQueue<>();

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
        delete(step.stream().mapToInt(Removal::groupId).toArray());
        ended.addAll(step);
        wakeLoop.run();
        return step.size();
    }

    /** Deletes durably, so that a later replica of a group never finds a part of the old files. */
    void delete(final int[] groupIds) {
        try {
            for (final int groupId : groupIds) {
                Folders.delete(layout.disk(), layout.directoryOf(groupId));
            }
            layout.disk().createDirectories(layout.groups());
            layout.disk().syncDirectory(layout.groups());
        } catch (final IOException e) {
            throw StorageException.of("the files of a removed group cannot be deleted", layout.groups(), e);
        }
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
