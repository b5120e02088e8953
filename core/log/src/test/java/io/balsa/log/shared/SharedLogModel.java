package io.balsa.log.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.SimDisk;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.shared.GroupImage.Entry;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Changes groups at random. After a crash, each group must be in a state that it had, not older than the last one reported as durable. */
final class SharedLogModel {
    private static final int GROUPS = 6;
    private static final GroupImage EMPTY = new GroupImage(0, 0, 0, 0, 0, 0, 0, List.of(), 0);

    private enum Life {
        UNKNOWN,
        PRESENT,
        REMOVED
    }

    private record Version(Life life, GroupImage image, boolean isAppend) {}

    private final Random random;
    private final SyncPolicy policy;
    private final List<Group> groups =
            IntStream.range(0, GROUPS).mapToObj(Group::new).toList();
    private TestLog log;
    private SimDisk disk;

    SharedLogModel(final long seed, final SyncPolicy policy) {
        random = new Random(seed);
        this.policy = policy;
    }

    void recover(final SimDisk found) {
        disk = found;
        log = new TestLog(disk, TestLog.ROOT, new SharedLogConfig(TestLog.SIZES, policy, 0));
        log.listener = (groupId, sequence) -> groups.get(groupId).onPersisted((int) sequence);
        groups.forEach(Group::recover);
    }

    long firstPosition() {
        return log.shared.files().firstIndex();
    }

    void run(final int steps) throws IOException {
        for (int i = 0; i < steps; i++) {
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> log.cycle();
                case 3, 4 -> log.sync();
                case 5, 6 -> log.background();
                // Groups with high numbers are almost idle.
                default ->
                    groups.get(Math.min(GROUPS - 1, Integer.numberOfTrailingZeros(random.nextInt())))
                            .change();
            }
        }
    }

    private final class Group {
        private final int id;
        private final List<Version> versions = new ArrayList<>(List.of(new Version(Life.UNKNOWN, EMPTY, false)));
        private int durable;
        private boolean isBeingRemoved;
        private ReplicaStorage storage;

        Group(final int id) {
            this.id = id;
        }

        void onPersisted(final int version) {
            int covered = version;
            while (policy == SyncPolicy.NEVER && versions.get(covered).isAppend()) {
                covered--;
            }
            durable = Math.max(durable, covered);
        }

        void recover() {
            final Life life =
                    log.shared.contains(id) ? Life.PRESENT : log.shared.isRemoved(id) ? Life.REMOVED : Life.UNKNOWN;
            storage = life == Life.PRESENT ? log.shared.open(id) : null;
            if (life == Life.REMOVED) {
                // Only the next replica shows the content of a tombstone.
                assertThat(disk.exists(log.shared.directoryOf(id))).isFalse();
                storage = log.shared.create(id, TestLog.MEMBERS);
            }
            final GroupImage image = storage == null ? EMPTY : GroupImage.of(storage);
            assertThat(versions.subList(durable, versions.size()))
                    .as("group %d is %s: %s", id, life, image)
                    .anyMatch(
                            version -> version.life() == life && version.image().equals(image));
            versions.clear();
            versions.add(new Version(life, image, false));
            durable = 0;
            isBeingRemoved = false;
            if (storage != null) {
                add(image);
                checkSummary(image);
            }
        }

        private void checkSummary(final GroupImage image) {
            final RecoveredEntries summary = storage.recoveredEntries();
            final List<Long> expected = new ArrayList<>();
            for (long index = image.baseIndex() + 1; index <= image.lastIndex(); index++) {
                assertThat(summary.termAt(index)).isEqualTo(image.at(index).term());
                if (image.at(index).type() == EntryType.MEMBERSHIP) {
                    expected.add(index);
                }
            }
            final List<Long> memberships = new ArrayList<>();
            summary.forEachMembershipEntry(memberships::add);
            assertThat(memberships).isEqualTo(expected);
            assertThat(storage.firstMembers()).isEqualTo(TestLog.MEMBERS);
        }

        private GroupImage now() {
            return versions.get(versions.size() - 1).image();
        }

        private void add(final GroupImage image) {
            versions.add(new Version(Life.PRESENT, image, false));
        }

        void change() throws IOException {
            if (storage != null) {
                changePresent(now());
            } else if (!isBeingRemoved) {
                add(now());
                storage = log.shared.create(id, TestLog.MEMBERS);
                assertThat(disk.exists(storage.directory())).isFalse();
            }
            if (storage != null && random.nextInt(4) > 0) {
                storage.log().requestSync(versions.size() - 1);
            }
        }

        private void changePresent(final GroupImage old) throws IOException {
            final int size = old.entries().size();
            final int some = random.nextInt(size + 1);
            final int choice = random.nextInt(60);
            if (choice < 5) {
                mark(old);
            } else if (choice < 9 && some < size) {
                add(old.withLog(old.baseIndex(), old.baseTerm(), old.entries().subList(0, some)));
                storage.log().truncateSuffix(old.baseIndex() + some + 1);
                append(random.nextInt(3));
            } else if (choice < 13 && some > 0) {
                final long index = old.baseIndex() + some;
                add(old.withLog(index, old.at(index).term(), old.entries().subList(some, size)));
                assertThat(storage.log().compactPrefix(index + 1)).isEqualTo(index + 1);
            } else if (choice == 13) {
                add(old.withLog(
                        old.baseIndex() + 1 + some + (random.nextBoolean() ? 0 : 100_000), old.term(), List.of()));
                storage.log().tryReset(now().baseIndex(), old.term());
            } else if (choice == 14) {
                remove(old);
            } else if (choice == 15) {
                storage.log().inOrder(() -> {});
            } else if (choice < 18) {
                assertThat(GroupImage.of(storage)).isEqualTo(old);
            } else if (choice == 18) {
                storage.state().writePeer(2, old.lastIndex(), false);
            } else if (choice < 24 && some > 0) {
                snapshot(old, some);
            } else {
                append(1 + random.nextInt(6));
            }
        }

        /** Like a replica, compacts without waiting for a sync. */
        private void snapshot(final GroupImage old, final int coveredCount) {
            final long index = old.baseIndex() + coveredCount;
            if (storage.snapshotSlot().tryStore(GroupImage.snapshotAt(index))) {
                add(old.withSnapshot(index));
                if (random.nextBoolean()) {
                    add(now().withLog(
                                    index,
                                    old.at(index).term(),
                                    old.entries()
                                            .subList(coveredCount, old.entries().size())));
                    storage.log().compactPrefix(index + 1);
                }
            }
        }

        private void mark(final GroupImage old) {
            final GroupImage next = new GroupImage(
                    old.term() + 1,
                    random.nextInt(4),
                    random.nextInt(9),
                    random.nextInt(9),
                    random.nextInt(9),
                    old.baseIndex(),
                    old.baseTerm(),
                    old.entries(),
                    old.snapshotIndex());
            add(next);
            storage.state().store(next.term(), next.vote());
            storage.state().writeLoss(next.lost());
            storage.state().writeMembership(next.membership(), 1);
            storage.state().writeOrigin(new OriginMark(new Origin(next.origin(), 1, 1), false));
            assertThat(storage.state().isOriginPending()).isTrue();
        }

        private void remove(final GroupImage old) throws IOException {
            disk.createDirectories(storage.directory());
            final long lost = Math.max(1, Math.max(old.lost(), old.lastIndex()));
            final int version = versions.size();
            versions.add(new Version(
                    Life.REMOVED,
                    new GroupImage(old.term(), old.vote(), lost, 0, old.origin(), 0, 0, List.of(), 0),
                    false));
            storage = null;
            isBeingRemoved = true;
            log.shared.remove(id, () -> {
                isBeingRemoved = false;
                durable = version;
            });
        }

        private void append(final int count) {
            for (int i = 0; i < count; i++) {
                final GroupImage old = now();
                final String text =
                        (random.nextInt(900) + 100 + " ").repeat(random.nextInt(random.nextInt(20) == 0 ? 1_500 : 100));
                final Entry entry = new Entry(
                        old.term() + 1, random.nextInt(9) == 0 ? EntryType.MEMBERSHIP : EntryType.COMMAND, text);
                final List<Entry> entries = new ArrayList<>(old.entries());
                entries.add(entry);
                versions.add(new Version(Life.PRESENT, old.withLog(old.baseIndex(), old.baseTerm(), entries), true));
                final UnsafeBuffer frame = new UnsafeBuffer(new byte[EntryFrame.alignedLength(text.length())]);
                final long index = old.lastIndex() + 1;
                EntryFrame.putHeader(frame, 0, text.length(), entry.term(), index, entry.type());
                frame.putBytes(EntryFrame.HEADER_LENGTH, text.getBytes(StandardCharsets.US_ASCII));
                EntryFrame.seal(frame, 0, new FrameChecksum());
                if (random.nextBoolean()) {
                    storage.log().appendFrames(index, 1, frame, 0, frame.capacity());
                } else {
                    storage.log()
                            .append(index, entry.term(), entry.type(), frame, EntryFrame.HEADER_LENGTH, text.length());
                }
            }
        }
    }
}
