package io.balsa.client.hosts;

import io.balsa.client.HostStatus;
import io.balsa.client.Impairment;
import io.balsa.client.ReplicaReport;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@link HostCall.Operation#LIST}: a record for the host, and one for each replica. A record starts with its length, so it can
 * gain fields. A list of ids has its size in one byte, and a text has its length in two.
 *
 * <pre>
 *   host     | length 2 | hostId 4 | zone 4 | uptimeMs 8 | cpuNs 8 | takes groups 1 |
 *   replica  | length 2 | groupId 4 | leaderId 4 | term 8 | commit 8 | applied 8 | origin 8 | voters | learners | joint 1 | first | problem |
 *            | cause 1 | durationMs 8 |      only if it is impaired
 * </pre>
 */
public final class HostPage {
    private static final int MAX_PROBLEM_CHARS = 300;

    /** More than the longest record: three lists of 64 ids, and three bytes for each character. */
    private static final int MAX_RECORD_BYTES = 2048;

    private HostPage() {}

    /** Writes as many replicas as fit. The limit must be at least 4096 bytes. */
    public static byte[] encode(final HostStatus host, final int maxBytes) {
        final ByteBuffer out = ByteBuffer.allocate(maxBytes).order(ByteOrder.LITTLE_ENDIAN);
        out.putShort((short) 0)
                .putInt(host.hostId())
                .putInt(host.zone())
                .putLong(host.uptimeMs())
                .putLong(host.cpuNs())
                .put((byte) (host.takesGroups() ? 1 : 0));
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
            final String problem = replica.problem();
            final byte[] text = problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_CHARS))
                    .getBytes(StandardCharsets.UTF_8);
            out.putShort((short) text.length).put(text);
            final Impairment impairment = replica.impairment();
            if (impairment != null) {
                out.put((byte) impairment.cause().ordinal()).putLong(impairment.durationMs());
            }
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
                    getImpairment(in)));
        }
        return new HostStatus(
                hostId,
                address,
                host.getInt(),
                host.getLong(),
                host.getLong(),
                replicas,
                !host.hasRemaining() || host.get() != 0);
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
        final int code = in.hasRemaining() ? Byte.toUnsignedInt(in.get()) : causes.length;
        return code < causes.length ? new Impairment(causes[code], in.getLong()) : null;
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
