package io.balsa.log.directory;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.NodeIdentityDecoder;
import io.balsa.codec.sbe.storage.NodeIdentityEncoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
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
 */
record IdentityFile(StorageIdentity identity, boolean complete, int[] firstMembers, boolean isWitness) {
    private static final String NAME = "node.id";

    /**
     * The bit of the format version that stores {@link #isWitness}. A version bit is used because older releases then reject the directory.
     * If the flag were a new field, older releases would ignore it.
     */
    private static final int WITNESS = 1 << 14;

    static Path pathIn(final Path dataDirectory) {
        return dataDirectory.resolve(NAME);
    }

    /** Replaces the file in a directory, atomically and durably. */
    void write(final Disk disk, final Path dataDirectory) throws IOException {
        final StoredRecord record = new StoredRecord();
        final NodeIdentityEncoder encoder = new NodeIdentityEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION | (isWitness ? WITNESS : 0))
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .complete(complete ? 1 : 0);
        final NodeIdentityEncoder.FirstMembersEncoder members = encoder.firstMembersCount(firstMembers.length);
        for (final int memberId : firstMembers) {
            members.next().memberId(memberId);
        }
        record.seal(encoder.encodedLength());
        WholeFile.replace(disk, pathIn(dataDirectory), file -> file.write(0, record.bytes()));
    }

    static IdentityFile read(final Disk disk, final Path dataDirectory) throws IOException {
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
        final boolean isWitness = decoder.formatVersion() == (StorageFormat.VERSION | WITNESS);
        StorageFormat.check(path, isWitness ? StorageFormat.VERSION : decoder.formatVersion());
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
        return new IdentityFile(identity, complete, firstMembers, isWitness);
    }
}
