package io.balsa.client.hosts;

import io.balsa.client.HostStatus;
import io.balsa.client.Impairment;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@link CallFrame.Operation#LIST}: a record for the host, and one for each replica. A record starts with its length, so it can
 * gain fields. A list of ids has its size in one byte, and a text has its length in two.
 *
 * <pre>
 *   host     | length 2 | hostId 4 | zone 4 | uptimeMs 8 | cpuNs 8 | flags 1 |
 *            | spare disk 8 | spare heap 8 |
 *            | acting hostId 4 | activity |                                only with placement
 *            | number of missed hosts 1 | hostId 4 | missedMs 8 | ...      only with both, and a majority
 *   replica  | length 2 | groupId 4 | leaderId 4 | term 8 | commit 8 | applied 8 | origin 8 | voters | learners | joint 1 | first | problem |
 *            | cause 1, -1 for none | durationMs 8 | size 8 | queries 8 | command version 4 | newest command version 4 | heap 8 |
 *            | for a move 1 |
 * </pre>
 */
public final class HostPage {
    private static final int MAX_TEXT_CHARS = 400;

    /** More than the longest record: three lists of 64 ids, and three bytes for each character. */
    private static final int MAX_RECORD_BYTES = 2048;

    /** With more, the record of a host could be too long. */
    private static final int MAX_MISSED_HOSTS = 64;

    private static final int TAKES_GROUPS = 1;
    /** Always set. Clients of 1f54746 read the spare bytes only with this flag. */
    private static final int DETAILS = 2;

    private HostPage() {}

    /**
     * Writes as many replicas as fit. The limit must be at least 4096 bytes.
     */
    public static byte[] encode(final HostStatus host, final int maxBytes) {
        final ByteBuffer out = ByteBuffer.allocate(maxBytes).order(ByteOrder.LITTLE_ENDIAN);
        out.putShort((short) 0)
                .putInt(host.hostId())
                .putInt(host.zone())
                .putLong(host.uptimeMs())
                .putLong(host.cpuNs())
                .put((byte) ((host.takesGroups() ? TAKES_GROUPS : 0) | DETAILS));
        out.putLong(host.spareDiskBytes()).putLong(host.spareHeapBytes());
        final PlacementReport placement = host.placement();
        if (placement != null) {
            putText(out.putInt(placement.actingHostId()), placement.activity());
            final Map<Integer, Long> missedMs = placement.missedMs();
            if (missedMs != null) {
                out.put((byte) Math.min(MAX_MISSED_HOSTS, missedMs.size()));
                missedMs.entrySet().stream()
                        .limit(MAX_MISSED_HOSTS)
                        .forEach(each -> out.putInt(each.getKey()).putLong(each.getValue()));
            }
        }
        out.putShort(0, (short) out.position());
        for (int i = 0; i < host.replicas().size() && out.remaining() >= MAX_RECORD_BYTES; i++) {
            final ReplicaReport replica = host.replicas().get(i);
            final int start = out.position();
            out.putShort((short) 0)
                    .putInt(replica.groupId())
                    .putInt(replica.leaderId())
                    .putLong(replica.term());
            out.putLong(replica.commitIndex()).putLong(replica.appliedIndex()).putLong(replica.logOrigin());
            putIds(out, replica.voters());
            putIds(out, replica.learners());
            out.put((byte) (replica.isJoint() ? 1 : 0));
            putIds(out, replica.firstMembers());
            putText(out, replica.problem());
            final Impairment impairment = replica.impairment();
            out.put((byte) (impairment == null ? -1 : impairment.cause().ordinal()))
                    .putLong(impairment == null ? 0 : impairment.durationMs());
            out.putLong(replica.sizeBytes()).putLong(replica.queryCount());
            out.putInt(replica.commandVersion())
                    .putInt(replica.newestCommandVersion())
                    .putLong(replica.heapBytes())
                    .put((byte) (Boolean.TRUE.equals(replica.isForMove()) ? 1 : 0));
            out.putShort(start, (short) (out.position() - start));
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    public static HostStatus decode(final String address, final byte[] bytes) {
        final ByteBuffer page = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        final ByteBuffer host = nextRecord(page);
        final int hostId = host.getInt();
        final List<ReplicaReport> replicas = new ArrayList<>();
        while (page.hasRemaining()) {
            final ByteBuffer in = nextRecord(page);
            replicas.add(new ReplicaReport(
                    in.getInt(),
                    hostId,
                    in.getInt(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    getIds(in),
                    getIds(in),
                    in.get() != 0,
                    getIds(in),
                    getText(in),
                    getImpairment(in),
                    in.getLong(),
                    in.getLong(),
                    in.getInt(),
                    in.getInt(),
                    in.getLong(),
                    in.get() != 0));
        }
        final int zone = host.getInt();
        final long uptimeMs = host.getLong();
        final long cpuNs = host.getLong();
        final int flags = host.get();
        final long diskBytes = host.getLong();
        final long heapBytes = host.getLong();
        final PlacementReport placement =
                host.hasRemaining() ? new PlacementReport(host.getInt(), getText(host), getMissed(host)) : null;
        return new HostStatus(
                hostId,
                address,
                zone,
                uptimeMs,
                cpuNs,
                replicas,
                (flags & TAKES_GROUPS) != 0,
                placement,
                diskBytes,
                heapBytes);
    }

    private static @Nullable Map<Integer, Long> getMissed(final ByteBuffer in) {
        if (!in.hasRemaining()) {
            return null;
        }
        final Map<Integer, Long> missedMs = new TreeMap<>();
        for (int left = in.get(); left > 0; left--) {
            missedMs.put(in.getInt(), in.getLong());
        }
        return Collections.unmodifiableMap(missedMs);
    }

    private static ByteBuffer nextRecord(final ByteBuffer page) {
        final int length = page.getShort() - Short.BYTES;
        final ByteBuffer record = page.slice(page.position(), length).order(ByteOrder.LITTLE_ENDIAN);
        page.position(page.position() + length);
        return record;
    }

    /** Ignores the causes of later releases. */
    private static @Nullable Impairment getImpairment(final ByteBuffer in) {
        final Impairment.Cause[] causes = Impairment.Cause.values();
        final int code = Byte.toUnsignedInt(in.get());
        final long durationMs = in.getLong();
        return code < causes.length ? new Impairment(causes[code], durationMs) : null;
    }

    private static void putText(final ByteBuffer out, final String text) {
        final byte[] bytes =
                text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS)).getBytes(StandardCharsets.UTF_8);
        out.putShort((short) bytes.length).put(bytes);
    }

    private static String getText(final ByteBuffer in) {
        final byte[] text = new byte[in.getShort()];
        in.get(text);
        return text.length == 0 ? "" : new String(text, StandardCharsets.UTF_8);
    }

    static void putIds(final ByteBuffer out, final List<Integer> ids) {
        out.put((byte) ids.size());
        ids.forEach(out::putInt);
    }

    static List<Integer> getIds(final ByteBuffer in) {
        final Integer[] ids = new Integer[Byte.toUnsignedInt(in.get())];
        Arrays.setAll(ids, i -> in.getInt());
        return List.of(ids);
    }
}
