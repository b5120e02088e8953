package io.balsa.snapshot;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.StoredRecord;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.storage.MemberRolesDecoder;
import io.balsa.codec.sbe.storage.MemberRolesEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.SnapshotHeadDecoder;
import io.balsa.codec.sbe.storage.SnapshotHeadEncoder;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Damage;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;

/**
 * The first record of a snapshot file. It describes the snapshot and the part of the log that the snapshot replaces.
 *
 * @param writer node that created the snapshot; other nodes can have copies
 * @param sequence sequence number of the writer's previous snapshot plus 1, or 1 if the writer had no snapshot. The previous snapshot may
 *     have come from another node
 * @param index index of the last log entry that the snapshot includes; at least 1
 * @param term term of that entry; at least 1
 * @param membership membership at that entry
 * @param chunkLength length of each chunk in bytes; only the last chunk can be shorter
 * @param maxResponseBytes limit for the size of a response at that entry, in bytes; 0 if the log sets no limit
 * @param commandVersion command version at that entry
 * @param hasState false for the snapshot of a witness, which contains no state
 * @param hasFiles whether the state is a set of files, from the checkpoint of a state machine on disk
 */
public record SnapshotHead(
        StorageIdentity writer,
        long sequence,
        long index,
        long term,
        Membership membership,
        int chunkLength,
        int maxResponseBytes,
        int commandVersion,
        boolean hasState,
        boolean hasFiles) {
    /** Length of the head in the file: one sector, all of it covered by a checksum. */
    static final int LENGTH = StoredRecord.LENGTH;
    /** Number of bytes after the message header. The checksum covers all of them. */
    static final int SEALED_LENGTH = LENGTH - StoredRecord.MESSAGE_OFFSET - MessageHeaderEncoder.ENCODED_LENGTH;

    /**
     * Bit in the format version for {@link Membership#needsTwoZones}. Older releases reject a file with this bit, which is intended. If
     * this flag were a new field instead, they would silently ignore it.
     */
    private static final int TWO_ZONES = 1 << 15;

    /** Bit in the format version for a snapshot without state. Older releases reject a file with this bit. */
    private static final int NO_STATE = 1 << 14;

    /** Bit in the format version for a snapshot with files. Older releases reject a file with this bit. */
    private static final int FILES = 1 << 13;

    /** Checks the ranges. */
    public SnapshotHead {
        if (index < 1 || term < 1 || sequence < 1) {
            throw new IllegalArgumentException("index, term and sequence must be positive: index=" + index + ", term="
                    + term + ", sequence=" + sequence + ", min=1");
        }
        if (!SnapshotConfig.isChunkLength(chunkLength)) {
            throw new IllegalArgumentException("chunk length out of range: chunkLength=" + chunkLength);
        }
    }

    /** Creates the head of a snapshot without files. */
    public SnapshotHead(
            final StorageIdentity writer,
            final long sequence,
            final long index,
            final long term,
            final Membership membership,
            final int chunkLength,
            final int maxResponseBytes,
            final int commandVersion,
            final boolean hasState) {
        this(writer, sequence, index, term, membership, chunkLength, maxResponseBytes, commandVersion, hasState, false);
    }

    /** Creates a head that stores no size limit for responses and no command version. */
    public SnapshotHead(
            final StorageIdentity writer,
            final long sequence,
            final long index,
            final long term,
            final Membership membership,
            final int chunkLength) {
        this(writer, sequence, index, term, membership, chunkLength, 0, 0, true);
    }

    /** Returns a copy with a different size limit for responses and a different command version. */
    public SnapshotHead with(final int newMaxResponseBytes, final int newCommandVersion) {
        return new SnapshotHead(
                writer,
                sequence,
                index,
                term,
                membership,
                chunkLength,
                newMaxResponseBytes,
                newCommandVersion,
                hasState,
                hasFiles);
    }

    /** Returns a copy of this head for a snapshot whose state is a set of files. */
    public SnapshotHead withFiles() {
        return new SnapshotHead(
                writer, sequence, index, term, membership, chunkLength, maxResponseBytes, commandVersion, true, true);
    }

    /** Returns a copy of this head for a witness, whose snapshots contain no state. */
    public SnapshotHead withoutState() {
        return new SnapshotHead(writer, sequence, index, term, membership, chunkLength, 0, 0, false);
    }

    /** Writes this head into a record and adds its checksum. */
    void encode(final StoredRecord record) {
        record.clear();
        final SnapshotHeadEncoder encoder = new SnapshotHeadEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION
                        | (membership.needsTwoZones() ? TWO_ZONES : 0)
                        | (hasState ? 0 : NO_STATE)
                        | (hasFiles ? FILES : 0))
                .commandVersion(commandVersion)
                .nodeId(writer.nodeId())
                .clusterId(writer.clusterId())
                .incarnation(writer.incarnation())
                .sequence(sequence)
                .lastIndex(index)
                .lastTerm(term)
                .chunkLength(chunkLength)
                .autoLeave(membership.autoLeave() ? 1 : 0)
                .maxResponseBytes(maxResponseBytes);
        final SnapshotHeadEncoder.MembersEncoder members = encoder.membersCount(membership.memberCount());
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            encodeMember(members.next(), slot);
        }
        record.seal(SEALED_LENGTH);
    }

    private void encodeMember(final SnapshotHeadEncoder.MembersEncoder member, final int slot) {
        final int nodeId = membership.memberAt(slot);
        final MemberRolesEncoder roles = member.nodeId(nodeId).roles().clear();
        roles.voter(membership.incoming(slot))
                .outgoingVoter(membership.outgoing(slot))
                .learner(membership.isLearner(nodeId))
                .nextLearner(contains(membership.learnersNext(), nodeId))
                .witness(membership.isWitness(nodeId));
    }

    /** Returns whether a record is a valid head of any format version. */
    static boolean isIn(final StoredRecord record) {
        return record.holds(SnapshotHeadDecoder.TEMPLATE_ID, new MessageHeaderDecoder());
    }

    /** Returns the checksum of a record. */
    static int checksum(final StoredRecord record) {
        return record.buffer().getInt(WireFrame.CHECKSUM_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns whether a sector contains an undamaged head or end record with the given checksum. */
    static boolean isRecord(final DirectBuffer sector, final int checksum, final FrameChecksum calculator) {
        return WireFrame.length(sector, 0) == LENGTH
                && sector.getInt(WireFrame.CHECKSUM_OFFSET, ByteOrder.LITTLE_ENDIAN) == checksum
                && WireFrame.isValid(sector, 0, LENGTH - WireFrame.HEADER_LENGTH, calculator);
    }

    /**
     * Reads a record.
     *
     * @param file file that contains the record or will contain it; named in errors
     * @throws io.balsa.disk.StorageException if the record is damaged or has another format
     */
    static SnapshotHead decode(final StoredRecord record, final Path file) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(SnapshotHeadDecoder.TEMPLATE_ID, header)) {
            throw Damage.at(file, 0, "the head of a snapshot", "bytes with a wrong checksum");
        }
        final SnapshotHeadDecoder decoder =
                new SnapshotHeadDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(file, decoder.formatVersion() & ~(TWO_ZONES | NO_STATE | FILES));
        try {
            return new SnapshotHead(
                    new StorageIdentity(decoder.clusterId(), decoder.nodeId(), decoder.incarnation()),
                    decoder.sequence(),
                    decoder.lastIndex(),
                    decoder.lastTerm(),
                    membershipOf(decoder),
                    decoder.chunkLength(),
                    header.blockLength() < SnapshotHeadDecoder.BLOCK_LENGTH ? 0 : decoder.maxResponseBytes(),
                    decoder.commandVersion(),
                    (decoder.formatVersion() & NO_STATE) == 0,
                    (decoder.formatVersion() & FILES) != 0);
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            throw Damage.at(file, 0, "the head of a snapshot", String.valueOf(e.getMessage()));
        }
    }

    private static Membership membershipOf(final SnapshotHeadDecoder decoder) {
        final int limit = decoder.limit();
        return Membership.of(
                        idsOf(decoder, limit, MemberRolesDecoder::voter),
                        idsOf(decoder, limit, MemberRolesDecoder::outgoingVoter),
                        idsOf(decoder, limit, MemberRolesDecoder::learner),
                        idsOf(decoder, limit, MemberRolesDecoder::nextLearner),
                        decoder.autoLeave() != 0)
                .withWitnesses(idsOf(decoder, limit, MemberRolesDecoder::witness))
                .withTwoZones((decoder.formatVersion() & TWO_ZONES) != 0);
    }

    private static int[] idsOf(
            final SnapshotHeadDecoder decoder, final int limit, final Predicate<MemberRolesDecoder> role) {
        decoder.limit(limit);
        final SnapshotHeadDecoder.MembersDecoder members = decoder.members();
        final int[] ids = new int[members.count()];
        int count = 0;
        while (members.hasNext()) {
            members.next();
            if (role.test(members.roles())) {
                ids[count++] = members.nodeId();
            }
        }
        return Arrays.copyOf(ids, count);
    }

    private static boolean contains(final int[] ids, final int nodeId) {
        return Arrays.binarySearch(ids, nodeId) >= 0;
    }
}
