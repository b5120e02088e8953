package io.balsa.client.hosts;

import io.balsa.client.hosts.InventoryRow.Kind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.collections.Hashing;
import org.jspecify.annotations.Nullable;

/**
 * What should exist in a cluster: which host <em>holds</em> a replica of which group, which hosts are drained, and which groups have ended. A
 * host holds a replica until it deletes it, or an operator gives it up. Neither a silence nor a lost disk changes that.
 *
 * <p>This is a state-based CRDT. Copies merge in any order: rows by the higher counter, and ends by union.
 *
 * <pre>
 *   | hostId 4      | row 8  | ...      a <em>section</em> with the {@link InventoryRow}s of a host
 *   | -generation 4 | span 8 | ...      a section with the {@link IdSpans} of the groups that have ended in this generation
 * </pre>
 *
 * <p>The <em>end</em> of a group replaces all its rows. A split or a restore may use the id again, and so begins its next <em>generation</em>.
 * An end replaces only the rows of its generation and of earlier ones.
 *
 * <p>Threading: immutable. A method that changes nothing returns the same object.
 */
public final class Inventory {
    public static final Inventory EMPTY = new Inventory(new TreeMap<>());

    public static final int ROW_BYTES = Integer.BYTES + Long.BYTES;
    private static final long[] NO_ROWS = {};

    /** Each section is sorted. The rows stay encoded, so that a replica takes 8 bytes. */
    private final SortedMap<Integer, long[]> sections;

    private final SortedMap<Integer, long[]> ends;
    private final SortedMap<Integer, long[]> hosts;

    private Inventory(final SortedMap<Integer, long[]> sections) {
        this.sections = sections;
        ends = sections.headMap(0);
        hosts = sections.tailMap(0);
    }

    private static Inventory of(final int section, final LongStream rows) {
        return new Inventory(new TreeMap<>(Map.of(section, rows.sorted().toArray())));
    }

    /** Reads one of the {@link #callsFor}. */
    public static Inventory of(final HostCall.MergeRows call) {
        return of(call.section(), call.rows().stream().mapToLong(row -> row));
    }

    public static Inventory decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        final Map<Integer, LongStream.Builder> read = new TreeMap<>();
        while (in.remaining() >= ROW_BYTES) {
            read.computeIfAbsent(in.getInt(), _ -> LongStream.builder()).add(in.getLong());
        }
        final SortedMap<Integer, long[]> sections = new TreeMap<>();
        read.forEach((id, rows) -> sections.put(id, rows.build().sorted().toArray()));
        return new Inventory(sections);
    }

    public byte[] encode() {
        return answer(EMPTY.firstCall(0, Integer.MAX_VALUE), Integer.MAX_VALUE);
    }

    private long[] section(final int id) {
        return sections.getOrDefault(id, NO_ROWS);
    }

    private Stream<InventoryRow> rowsOf(final int hostId) {
        return LongStream.of(section(hostId)).mapToObj(InventoryRow::decode);
    }

    private InventoryRow row(final int hostId, final Kind kind, final int groupId) {
        final long[] rows = section(hostId);
        final long first = InventoryRow.unset(kind, groupId, 0).encode();
        final int at = -Arrays.binarySearch(rows, first) - 1;
        return at >= 0 && at < rows.length && InventoryRow.isSameFact(rows[at], first)
                ? InventoryRow.decode(rows[at])
                : InventoryRow.unset(kind, groupId, kind == Kind.DRAIN ? 0 : endOf(groupId));
    }

    /** Returns the last generation of an id that has ended, or 0. */
    public int endOf(final int groupId) {
        for (final Map.Entry<Integer, long[]> generation : ends.entrySet()) {
            if (IdSpans.covers(generation.getValue(), IdSpans.of(groupId))) {
                return -generation.getKey();
            }
        }
        return 0;
    }

    /** Returns whether a group has ended, and no host holds a later one with its id. */
    public boolean hasEnded(final int groupId) {
        return endOf(groupId) > 0 && holdersOf(groupId).findAny().isEmpty();
    }

    /** Returns the ids with an end that an older copy lacks. */
    public IntStream endedSince(final Inventory older) {
        return ends.keySet().stream()
                .flatMapToLong(section -> newerThan(older, section))
                .flatMap(IdSpans::idsOf)
                .mapToInt(id -> (int) id)
                .filter(id -> endOf(id) > older.endOf(id));
    }

    /** Records that groups have ended. */
    public Inventory withEnded(final IntStream groupIds) {
        final SortedMap<Integer, long[]> added = new TreeMap<>();
        groupIds.boxed()
                .collect(Collectors.groupingBy(this::generationOf))
                .forEach((generation, ids) -> added.put(
                        -generation, ids.stream().mapToLong(IdSpans::of).toArray()));
        return merge(new Inventory(added));
    }

    private int generationOf(final int groupId) {
        return hostIds()
                .map(id -> row(id, Kind.REPLICA, groupId).generation())
                .reduce(Math.max(1, endOf(groupId)), Math::max);
    }

    private boolean isEnded(final long bits) {
        final InventoryRow row = InventoryRow.decode(bits);
        return row.hasGroup() && row.isEndedBy(endOf(row.groupId()));
    }

    /** Returns the groups that have a row, set or not. */
    public IntStream groupIds() {
        return hostIds()
                .flatMap(id ->
                        rowsOf(id).filter(row -> row.kind() == Kind.REPLICA).mapToInt(InventoryRow::groupId))
                .distinct();
    }

    /** Returns the hosts that have a row. */
    public IntStream hostIds() {
        return hosts.keySet().stream().mapToInt(id -> id);
    }

    public boolean isEmpty() {
        return sections.isEmpty();
    }

    public boolean holds(final int hostId, final int groupId) {
        return row(hostId, Kind.REPLICA, groupId).isSet();
    }

    /** Returns whether a host holds a replica, or has held one since the last end of the id. */
    public boolean hasRow(final int hostId, final int groupId) {
        return !row(hostId, Kind.REPLICA, groupId).isEndedBy(endOf(groupId));
    }

    /** Returns whether any group has or had this id. */
    public boolean knows(final int groupId) {
        return endOf(groupId) > 0 || hostIds().anyMatch(id -> hasRow(id, groupId));
    }

    /** Returns whether a learner is known to come from a move. Its host need not answer for that. */
    public boolean isForMove(final int hostId, final int groupId) {
        return groupId < Integer.MAX_VALUE && row(hostId, Kind.MOVE, groupId).isSet();
    }

    /** Returns whether an operator has begun to drain a host, and has not readmitted it since. */
    public boolean isDrained(final int hostId) {
        return row(hostId, Kind.DRAIN, 0).isSet();
    }

    /** Returns whether a host is drained, and holds no replica any more. */
    public boolean isEmptied(final int hostId) {
        return isDrained(hostId) && !holdsAny(hostId);
    }

    /** Returns why these hosts may not get new replicas of a group, or null if none is drained. */
    public @Nullable String whyDrained(final int groupId, final IntStream hostIds) {
        final int[] ids = hostIds.filter(this::isDrained).toArray();
        return ids.length == 0
                ? null
                : "a drained host takes no new replica: groupId=" + groupId + ", hosts=" + Arrays.toString(ids)
                        + "; choose other hosts, or run: cluster hosts readmit " + ids[0];
    }

    public IntStream groupsOf(final int hostId) {
        return rowsOf(hostId)
                .filter(row -> row.kind() == Kind.REPLICA && row.isSet())
                .mapToInt(InventoryRow::groupId);
    }

    public boolean holdsAny(final int hostId) {
        return groupsOf(hostId).findAny().isPresent();
    }

    public IntStream holdersOf(final int groupId) {
        return hostIds().filter(hostId -> holds(hostId, groupId));
    }

    /** Sets or clears the rows of a host's replicas. The row of a move ends with that of its replica. */
    public Inventory withReplicas(final int hostId, final IntStream groupIds, final boolean isHeld) {
        final int[] ids = groupIds.toArray();
        final Inventory next = with(hostId, Kind.REPLICA, IntStream.of(ids), isHeld);
        return isHeld ? next : next.withMoves(hostId, IntStream.of(ids), false);
    }

    public Inventory withMoves(final int hostId, final IntStream groupIds, final boolean isForMove) {
        return with(hostId, Kind.MOVE, groupIds.filter(id -> id < Integer.MAX_VALUE), isForMove);
    }

    public Inventory withDrain(final int hostId, final boolean isDrained) {
        return with(hostId, Kind.DRAIN, IntStream.of(0), isDrained);
    }

    private Inventory with(final int hostId, final Kind kind, final IntStream groupIds, final boolean isSet) {
        return merge(of(
                hostId,
                groupIds.mapToObj(id -> row(hostId, kind, id))
                        .filter(row -> row.isSet() != isSet)
                        .mapToLong(row -> row.toggled().encode())));
    }

    public Inventory merge(final Inventory other) {
        final SortedMap<Integer, long[]> merged = new TreeMap<>(sections);
        final Inventory next = new Inventory(merged);
        for (final int id : other.sections.keySet()) {
            final long[] news = other.newerThan(this, id).toArray();
            if (news.length > 0) {
                merged.put(id, holdsEnds(id) ? IdSpans.union(section(id), news) : merge(section(id), news));
            }
        }
        if (!next.hasSameEnds(this)) {
            next.hosts.replaceAll((_, rows) ->
                    LongStream.of(rows).filter(row -> !next.isEnded(row)).toArray());
        }
        return merged.equals(sections) ? this : next;
    }

    private static boolean holdsEnds(final int section) {
        return section < 0;
    }

    private static long[] merge(final long[] one, final long[] other) {
        final long[] all = new long[one.length + other.length];
        int count = 0;
        for (int i = 0, j = 0; i + j < all.length; ) {
            final long row = j == other.length || (i < one.length && one[i] < other[j]) ? one[i++] : other[j++];
            count += count > 0 && InventoryRow.isSameFact(all[count - 1], row) ? 0 : 1;
            all[count - 1] = row;
        }
        return Arrays.copyOf(all, count);
    }

    private LongStream newerThan(final Inventory older, final int id) {
        return hasSameRows(older, id)
                ? LongStream.empty()
                : LongStream.of(section(id)).filter(bits -> !older.includes(id, bits));
    }

    private boolean includes(final int id, final long bits) {
        if (holdsEnds(id)) {
            return IdSpans.covers(section(id), bits);
        }
        final InventoryRow row = InventoryRow.decode(bits);
        return row.counter() <= row(id, row.kind(), row.groupId()).counter();
    }

    public boolean hasSameRows(final Inventory other, final int hostId) {
        return Arrays.equals(section(hostId), other.section(hostId));
    }

    /** Returns false if an end was added since an older version of this copy. */
    public boolean hasSameEnds(final Inventory older) {
        return ends.equals(older.ends);
    }

    /** Returns the groups whose rows of a host have changed or ended since an older copy. */
    public IntStream changedGroups(final int hostId, final Inventory older) {
        final LongStream ended = LongStream.of(hasSameEnds(older) ? NO_ROWS : older.section(hostId))
                .filter(this::isEnded);
        return LongStream.concat(ended, newerThan(older, hostId))
                .mapToObj(InventoryRow::decode)
                .filter(InventoryRow::hasGroup)
                .mapToInt(InventoryRow::groupId);
    }

    /** Returns only the ends, and the rows of one host. Both copies share them. */
    public Inventory only(final int hostId) {
        final SortedMap<Integer, long[]> part = new TreeMap<>(ends);
        part.put(hostId, section(hostId));
        return new Inventory(part);
    }

    /** Returns the calls that bring an older copy up to date. */
    public List<HostCall.MergeRows> callsFor(final Inventory older) {
        final List<HostCall.MergeRows> calls = new ArrayList<>();
        for (final int id : sections.keySet()) {
            newerThan(older, id)
                    .boxed()
                    .gather(Gatherers.windowFixed(CallFrame.MAX_COUNT))
                    .forEach(rows -> calls.add(new HostCall.MergeRows(id, rows)));
        }
        return calls;
    }

    /** Returns the call that reads a range of groups from another copy. */
    public HostCall.ReadRows firstCall(final int firstId, final int lastId) {
        final List<Long> digests = sections.keySet().stream()
                .limit(CallFrame.MAX_COUNT)
                .map(id -> digestOf(id, firstId, lastId))
                .toList();
        return new HostCall.ReadRows(firstId, lastId, Integer.MIN_VALUE, 0, digests);
    }

    /** Returns the call for the page after this one, which must not be empty. */
    public HostCall.ReadRows nextCall(final HostCall.ReadRows call) {
        final long[] last = section(sections.lastKey());
        return new HostCall.ReadRows(
                call.groupId(), call.lastId(), sections.lastKey(), last[last.length - 1], call.digests());
    }

    /** Returns the page that a call asks for. The last page is empty. */
    public byte[] answer(final HostCall.ReadRows call, final int maxBytes) {
        final Set<Long> digests = Set.copyOf(call.digests());
        final int count =
                sections.values().stream().mapToInt(each -> each.length).sum();
        final ByteBuffer out =
                ByteBuffer.allocate(Math.min(maxBytes, count * ROW_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        for (final int id : sections.tailMap(call.afterSection()).keySet()) {
            if (out.remaining() >= ROW_BYTES && !digests.contains(digestOf(id, call.groupId(), call.lastId()))) {
                range(id, call.groupId(), call.lastId())
                        .filter(row -> id > call.afterSection() || row > call.afterRow())
                        .limit(out.remaining() / ROW_BYTES)
                        .forEach(row -> out.putInt(id).putLong(row));
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private LongStream range(final int id, final int firstId, final int lastId) {
        return LongStream.of(section(id)).filter(bits -> {
            if (holdsEnds(id)) {
                return IdSpans.overlaps(bits, firstId, lastId);
            }
            final InventoryRow row = InventoryRow.decode(bits);
            return !row.hasGroup() || (row.groupId() >= firstId && row.groupId() <= lastId);
        });
    }

    private long digestOf(final int id, final int firstId, final int lastId) {
        final int sum = range(id, firstId, lastId).mapToInt(Hashing::hash).sum();
        return (long) id << Integer.SIZE | Integer.toUnsignedLong(sum);
    }
}
