package io.balsa.log.directory;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.NodeIdentityDecoder;
import io.balsa.codec.sbe.storage.NodeIdentityEncoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.PathText;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.disk.WholeFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The content of the file {@code node.id} in a {@link DataDirectory}.
 *
 * @param identity the node that owns the directory
 * @param complete false while the node creates the directory
 * @param firstMembers first members of the cluster, in ascending order; empty if not known
 * @param isWitness whether the node is a witness, whose log and snapshots contain no data
 * @param loopCount number of shared logs in a {@link HostDirectory}; 0 for a node with one group
 */
record IdentityFile(StorageIdentity identity, boolean complete, int[] firstMembers, boolean isWitness, int loopCount) {
    static final String NAME = "node.id";

    /**
     * The bit of the format version that stores {@link #isWitness}. A version bit is used because older releases then reject the directory.
     * If the flag were a new field, older releases would ignore it.
     */
    private static final int WITNESS = 1 << 14;

    /** The format of a {@link HostDirectory}. Its other files have the same layout as in format 1, and keep that number. */
    private static final int HOST_FORMAT = 2;

    IdentityFile(
            final StorageIdentity identity, final boolean complete, final int[] firstMembers, final boolean isWitness) {
        this(identity, complete, firstMembers, isWitness, 0);
    }

    boolean isOfHost() {
        return loopCount > 0;
    }

    static Path pathIn(final Path dataDirectory) {
        return dataDirectory.resolve(NAME);
    }

    /** Replaces the file in a directory, atomically and durably. */
    void write(final Disk disk, final Path dataDirectory) throws IOException {
        final StoredRecord record = new StoredRecord();
        final NodeIdentityEncoder encoder = new NodeIdentityEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion((isOfHost() ? HOST_FORMAT : StorageFormat.VERSION) | (isWitness ? WITNESS : 0))
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .complete(complete ? 1 : 0);
        final NodeIdentityEncoder.FirstMembersEncoder members = encoder.firstMembersCount(firstMembers.length);
        for (final int memberId : firstMembers) {
            members.next().memberId(memberId);
        }
        if (isOfHost()) {
            encoder.loopsCount(1).next().loopCount(loopCount);
        }
        record.seal(encoder.encodedLength());
        WholeFile.replace(disk, pathIn(dataDirectory), file -> file.write(0, record.bytes()));
    }

    /** Reads the file of a node with one group. */
    static IdentityFile read(final Disk disk, final Path dataDirectory) throws IOException {
        final IdentityFile stored = readAny(disk, dataDirectory);
        if (stored.isOfHost()) {
            throw new StorageException("data directory belongs to a host with many groups: path=" + dataDirectory
                    + ", expected format 1, found format 2; start a RaftHost with it, or copy one group out of it"
                    + " with " + PathText.command("log extract"));
        }
        return stored;
    }

    static IdentityFile readAny(final Disk disk, final Path dataDirectory) throws IOException {
        final Path path = pathIn(dataDirectory);
        final StoredRecord record = new StoredRecord();
        try (DiskFile file = disk.openToRead(path)) {
            if (file.size() != StoredRecord.LENGTH) {
                throw Damage.at(
                        path, file.size(), "a file of " + StoredRecord.LENGTH + " bytes", file.size() + " bytes");
            }
            file.read(0, record.bytes());
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(NodeIdentityDecoder.TEMPLATE_ID, header)) {
            throw Damage.at(path, 0, "the identity of a node", "bytes with a wrong checksum");
        }
        final NodeIdentityDecoder decoder =
                new NodeIdentityDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        final boolean isWitness = (decoder.formatVersion() & WITNESS) != 0;
        final int format = decoder.formatVersion() & ~WITNESS;
        final StorageIdentity identity =
                new StorageIdentity(decoder.clusterId(), decoder.nodeId(), decoder.incarnation());
        final boolean complete = decoder.complete() != 0;
        // Older releases did not write the list of members. In their files, zero bytes follow the fixed fields, and
        // these bytes decode as an empty list.
        final NodeIdentityDecoder.FirstMembersDecoder members = decoder.firstMembers();
        final int[] firstMembers = new int[members.count()];
        for (int i = 0; i < firstMembers.length; i++) {
            firstMembers[i] = members.next().memberId();
        }
        final NodeIdentityDecoder.LoopsDecoder loops = decoder.loops();
        final int loopCount = loops.hasNext() ? loops.next().loopCount() : 0;
        if (format != HOST_FORMAT || loopCount == 0) {
            StorageFormat.check(path, format);
        }
        return new IdentityFile(identity, complete, firstMembers, isWitness, loopCount);
    }
}
