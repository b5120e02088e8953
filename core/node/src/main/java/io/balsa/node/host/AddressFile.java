package io.balsa.node.host;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.AnnouncedAddressDecoder;
import io.balsa.codec.sbe.storage.AnnouncedAddressEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.disk.WholeFile;
import io.balsa.network.Announcement;
import io.balsa.node.Member;
import io.balsa.node.MemberSettings;
import io.balsa.node.NodeConfig;
import io.balsa.node.events.NodeEvents;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code addresses} in the data directory. It has one {@link StoredRecord} for each announced member address that the node knows,
 * and is replaced as a whole. A cluster in which no node has joined or moved has no such file.
 *
 * <p>The node also works without the file, because nodes repeat their announcements. So a damaged record is skipped, and a failed write is
 * repeated later.
 *
 * <p>The operator may change the address of a node in the setting {@code members}. That address then replaces the stored record, so the
 * operator can move all nodes at once. The new address gets a higher generation number than the stored one. Otherwise, members that are
 * still running would overwrite it with the former address.
 *
 * <p>Threading: {@link #doWork} runs on the thread for disk work. The consensus duty cycle calls the other methods.
 */
final class AddressFile implements Agent {
    static final String NAME = "addresses";

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final NodeConfig config;
    private final Disk disk;
    private final NanoClock clock;
    private final StorageIdentity identity;
    private final Path path;
    private final StoredRecord record = new StoredRecord();
    private final AtomicReference<@Nullable List<Announcement>> unwritten = new AtomicReference<>();
    /** Whether the setting {@code members} has changed for any node since that node's record was written. */
    private boolean isOutdated;

    private boolean hasFailed;
    private long retryAtNs;

    AddressFile(final NodeConfig config, final Disk disk, final NanoClock clock, final StorageIdentity identity) {
        this.config = config;
        this.disk = disk;
        this.clock = clock;
        this.identity = identity;
        path = config.dataDirectory().resolve(NAME);
    }

    /** Returns the stored address announcements that are still valid. Called once, before this agent starts. */
    List<Announcement> read() {
        final List<Announcement> valid = new ArrayList<>();
        if (!disk.exists(path)) {
            return valid;
        }
        try (DiskFile file = disk.openToRead(path)) {
            final long count = Math.min(file.size() / StoredRecord.LENGTH, AddressBook.CAPACITY);
            for (int slot = 0; slot < count; slot++) {
                file.read((long) slot * StoredRecord.LENGTH, record.bytes());
                final Announcement announcement = decode();
                if (announcement != null) {
                    valid.add(announcement);
                }
            }
            // Rewrite the file. Otherwise, a replaced record would become valid again if the operator restored the old
            // value of the setting "members".
            if (isOutdated || valid.size() < count) {
                write(List.copyOf(valid));
            }
        } catch (final IOException e) {
            NodeEvents.addressesNotRead(config.nodeId(), path, e);
        }
        return valid;
    }

    /** Returns the addresses in the file of a directory, whatever the settings say. */
    static List<Member> membersIn(final Disk disk, final Path dataDirectory) {
        final List<Member> members = new ArrayList<>();
        final StoredRecord slot = new StoredRecord();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        try (DiskFile file = disk.openToRead(dataDirectory.resolve(NAME))) {
            for (long at = 0; at + StoredRecord.LENGTH <= file.size(); at += StoredRecord.LENGTH) {
                file.read(at, slot.bytes());
                if (slot.holds(AnnouncedAddressDecoder.TEMPLATE_ID, header)) {
                    final AnnouncedAddressDecoder stored = new AnnouncedAddressDecoder()
                            .wrapAndApplyHeader(slot.buffer(), StoredRecord.MESSAGE_OFFSET, header);
                    Optional.ofNullable(AddressBook.memberOf(
                                    new Announcement(stored.memberId(), stored.generation(), stored.address())))
                            .ifPresent(members::add);
                }
            }
        } catch (final IOException e) {
            // The node does not get these addresses either.
        }
        return members;
    }

    private @Nullable Announcement decode() {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(AnnouncedAddressDecoder.TEMPLATE_ID, header)) {
            return null;
        }
        final AnnouncedAddressDecoder stored =
                new AnnouncedAddressDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(path, stored.formatVersion());
        final boolean isOwn =
                identity.equals(new StorageIdentity(stored.clusterId(), stored.nodeId(), stored.incarnation()));
        if (!isOwn) {
            return null;
        }
        final Announcement announcement = new Announcement(stored.memberId(), stored.generation(), stored.address());
        // Always keep the record of this node's own address. Its next announcement must have a higher generation number
        // than this record.
        if (stored.memberId() == config.nodeId() || stored.settingChecksum() == settingChecksum(announcement)) {
            return announcement;
        }
        isOutdated = true;
        return replacement(announcement);
    }

    /**
     * Returns an announcement that replaces {@code former}, with the address from the setting {@code members} and a generation one higher.
     * Returns null if the setting has no usable address, or if the generation of {@code former} cannot be increased.
     */
    private @Nullable Announcement replacement(final Announcement former) {
        final Member entry = MemberSettings.find(config.members(), former.nodeId());
        if (entry == null || MemberSettings.isWildcard(entry) || former.generation() == Announcement.FROM_SETTINGS) {
            return null;
        }
        final Announcement next = new Announcement(former.nodeId(), former.generation() + 1, entry.address());
        return next.isInRange() ? next : null;
    }

    private int settingChecksum(final Announcement announcement) {
        final Member entry = MemberSettings.find(config.members(), announcement.nodeId());
        final CRC32C checksum = new CRC32C();
        if (entry != null) {
            checksum.update(entry.address().getBytes(StandardCharsets.UTF_8));
        }
        // Older releases must not pass a label on, because their peers reject it. They discard a record with another
        // checksum.
        return (int) checksum.getValue() + (AddressBook.isLabel(announcement) ? 1 : 0);
    }

    /** Requests a write of new content. Does not wait for the disk. */
    void write(final List<Announcement> announcements) {
        unwritten.set(announcements);
    }

    @Override
    public String roleName() {
        return "address-file";
    }

    /** Writes the requested content, if any. Always returns 0, so the thread may idle afterwards. */
    @Override
    public int doWork() {
        if (!hasFailed || clock.nanoTime() - retryAtNs >= 0) {
            flush();
        }
        return 0;
    }

    @Override
    public void onClose() {
        flush();
    }

    private void flush() {
        final List<Announcement> announcements = unwritten.get();
        if (announcements == null) {
            return;
        }
        try {
            replace(announcements);
            unwritten.compareAndSet(announcements, null);
            hasFailed = false;
        } catch (final IOException e) {
            if (!hasFailed) {
                NodeEvents.addressesNotWritten(config.nodeId(), path, e);
            }
            hasFailed = true;
            retryAtNs = clock.nanoTime() + RETRY_NS;
        }
    }

    private void replace(final List<Announcement> announcements) throws IOException {
        WholeFile.replace(disk, path, file -> {
            for (int slot = 0; slot < announcements.size(); slot++) {
                encode(announcements.get(slot));
                file.write((long) slot * StoredRecord.LENGTH, record.bytes());
            }
        });
    }

    private void encode(final Announcement announcement) {
        record.clear();
        new AnnouncedAddressEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .memberId(announcement.nodeId())
                .settingChecksum(settingChecksum(announcement))
                .generation(announcement.generation())
                .address(announcement.address());
        record.seal(AnnouncedAddressEncoder.BLOCK_LENGTH);
    }
}
