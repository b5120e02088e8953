package io.balsa.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A simple model of the store: a copy of all records for each revision. Keys and values are text with one byte per character, so their order is
 * that of unsigned bytes. All answers are text.
 */
public final class RevisionModel {
    private final NavigableMap<Long, NavigableMap<String, Entry>> states = new TreeMap<>();
    private NavigableMap<String, Entry> records = new TreeMap<>();
    private long revision = 1;
    private long compacted = -1;
    private boolean hasChanged;

    record Entry(String value, long created, long modified, long count, long lease) {}

    /** @param to null for one key, empty if there is no upper bound */
    public record Range(String from, @Nullable String to) {
        public KvRange encoded() {
            final byte[] first = from.getBytes(ISO_8859_1);
            return to == null ? KvRange.key(first) : new KvRange(first, to.getBytes(ISO_8859_1), false);
        }

        boolean contains(final String key) {
            return to == null ? key.equals(from) : key.compareTo(from) >= 0 && (to.isEmpty() || key.compareTo(to) < 0);
        }
    }

    public sealed interface Operation permits Put, Delete, Read, Txn {}

    public record Put(String key, String value, long lease, boolean keepsValue, boolean keepsLease, boolean previous)
            implements Operation {}

    public record Delete(Range range, boolean previous) implements Operation {}

    public record Read(
            Range range,
            long revision,
            int limit,
            KvSort sort,
            boolean descending,
            boolean keysOnly,
            boolean countOnly,
            long leastModified,
            long mostCreated)
            implements Operation {}

    public record Condition(
            Range range, KvCompare.Property property, KvCompare.Relation relation, long number, String value) {}

    public record Txn(List<Condition> conditions, List<Operation> then, List<Operation> otherwise)
            implements Operation {}

    public RevisionModel() {
        states.put(revision, new TreeMap<>());
    }

    public long revision() {
        return revision;
    }

    public long compacted() {
        return compacted;
    }

    /** Forgets old revisions, as the store did. */
    public void compact(final long toRevision) {
        compacted = toRevision;
        states.headMap(toRevision, false).clear();
    }

    public String apply(final Txn txn) {
        final NavigableMap<String, Entry> before = new TreeMap<>(records);
        for (final boolean isPut : new boolean[] {true, false}) {
            final String refusal = refusal(txn, before, isPut);
            if (refusal != null) {
                return refusal;
            }
        }
        final String answer = run(txn, before);
        end();
        return answer;
    }

    public String query(final Read read) {
        final String refusal = refusal(read);
        return refusal == null ? run(read) : refusal;
    }

    public void end() {
        if (hasChanged) {
            hasChanged = false;
            revision++;
            states.put(revision, new TreeMap<>(records));
        }
    }

    public void put(final String key, final String value, final long lease) {
        final Entry old = records.get(key);
        hasChanged = true;
        final long next = revision + 1;
        records.put(
                key, new Entry(value, old == null ? next : old.created, next, old == null ? 1 : old.count + 1, lease));
    }

    public void append(final String key, final String suffix) {
        final Entry old = records.get(key);
        put(key, old == null ? suffix : old.value + suffix, old == null ? 0 : old.lease);
    }

    public boolean remove(final String key) {
        final boolean existed = records.remove(key) != null;
        hasChanged |= existed;
        return existed;
    }

    private @Nullable String refusal(final Txn txn, final NavigableMap<String, Entry> before, final boolean isPut) {
        for (final Operation operation : holds(txn, before) ? txn.then : txn.otherwise) {
            @Nullable String refusal = null;
            if (operation instanceof Txn nested) {
                refusal = refusal(nested, before, isPut);
            } else if (isPut && operation instanceof Put put) {
                refusal = (put.keepsValue || put.keepsLease) && !before.containsKey(put.key) ? "NOT_FOUND" : null;
            } else if (!isPut && operation instanceof Read read) {
                refusal = refusal(read);
            }
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable String refusal(final Read read) {
        if (read.revision > revision) {
            return "FUTURE_REVISION";
        }
        return read.revision > 0 && read.revision < compacted ? "COMPACTED" : null;
    }

    private static boolean holds(final Txn txn, final NavigableMap<String, Entry> before) {
        return txn.conditions.stream().allMatch(condition -> {
            final List<Entry> found = before.entrySet().stream()
                    .filter(entry -> condition.range.contains(entry.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            if (found.isEmpty()) {
                return condition.property != KvCompare.Property.VALUE
                        && isRelated(condition, Long.compare(0, condition.number));
            }
            return found.stream().allMatch(entry -> isRelated(condition, compare(condition, entry)));
        });
    }

    private static int compare(final Condition condition, final Entry entry) {
        return switch (condition.property) {
            case CHANGE_COUNT -> Long.compare(entry.count, condition.number);
            case CREATE_REVISION -> Long.compare(entry.created, condition.number);
            case MOD_REVISION -> Long.compare(entry.modified, condition.number);
            case LEASE -> Long.compare(entry.lease, condition.number);
            case VALUE -> entry.value.compareTo(condition.value);
        };
    }

    private static boolean isRelated(final Condition condition, final int order) {
        return switch (condition.relation) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
        };
    }

    private String run(final Txn txn, final NavigableMap<String, Entry> before) {
        final boolean isThen = holds(txn, before);
        final StringBuilder answer = new StringBuilder(isThen ? "then[" : "else[");
        for (final Operation operation : isThen ? txn.then : txn.otherwise) {
            if (operation instanceof Txn nested) {
                answer.append(run(nested, before));
            } else if (operation instanceof Put put) {
                answer.append(run(put));
            } else if (operation instanceof Delete delete) {
                answer.append(run(delete));
            } else {
                answer.append(run((Read) operation));
            }
            answer.append(';');
        }
        return answer.append("]@").append(revision + (hasChanged ? 1 : 0)).toString();
    }

    private String run(final Put put) {
        final Entry old = records.get(put.key);
        final String kept = old == null ? "" : old.value;
        final String value = put.keepsValue ? kept : put.value;
        put(put.key, value, put.keepsLease ? old == null ? 0 : old.lease : put.lease);
        return result(
                0, false, put.previous && old != null ? List.of(text(Map.entry(put.key, old), false)) : List.of());
    }

    private String run(final Delete delete) {
        final List<Map.Entry<String, Entry>> found = inside(records, delete.range);
        found.forEach(entry -> remove(entry.getKey()));
        return result(
                found.size(),
                false,
                delete.previous
                        ? found.stream().map(entry -> text(entry, false)).toList()
                        : List.of());
    }

    private static List<Map.Entry<String, Entry>> inside(final Map<String, Entry> state, final Range range) {
        return Map.copyOf(state).entrySet().stream()
                .filter(entry -> range.contains(entry.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .toList();
    }

    private String run(final Read read) {
        final boolean isCurrent = read.revision == 0 || (read.revision == revision && !hasChanged);
        final List<Map.Entry<String, Entry>> all =
                inside(isCurrent ? records : Objects.requireNonNull(states.get(read.revision)), read.range);
        if (read.countOnly) {
            return result(all.size(), false, List.of());
        }
        final Comparator<Map.Entry<String, Entry>> byKey = Map.Entry.comparingByKey();
        final Comparator<Map.Entry<String, Entry>> order = switch (read.sort) {
            case KEY -> byKey;
            case CHANGE_COUNT -> Comparator.comparing(entry -> entry.getValue().count);
            case CREATE_REVISION -> Comparator.comparing(entry -> entry.getValue().created);
            case MOD_REVISION -> Comparator.comparing(entry -> entry.getValue().modified);
            case VALUE -> Comparator.comparing(entry -> entry.getValue().value);
        };
        final List<String> found = all.stream()
                .filter(entry -> entry.getValue().modified >= read.leastModified
                        && (read.mostCreated == 0 || entry.getValue().created <= read.mostCreated))
                .sorted((read.descending ? order.reversed() : order).thenComparing(byKey))
                .map(entry -> text(entry, read.keysOnly))
                .toList();
        final int most = read.limit == 0 ? found.size() : Math.min(read.limit, found.size());
        return result(all.size(), most < found.size(), found.subList(0, most));
    }

    private String result(final long count, final boolean hasMore, final List<String> found) {
        return count + (hasMore ? "+" : "") + found + "@" + (revision + (hasChanged ? 1 : 0));
    }

    private static String text(final Map.Entry<String, Entry> entry, final boolean keysOnly) {
        final Entry found = entry.getValue();
        return text(
                entry.getKey(),
                keysOnly ? "" : found.value,
                found.value.length(),
                found.created,
                found.modified,
                found.count,
                found.lease);
    }

    private static String text(
            final String key,
            final String value,
            final int length,
            final long created,
            final long modified,
            final long count,
            final long lease) {
        return key + "=" + value.length() + ":" + value.hashCode() + " " + length + " " + created + " " + modified + " "
                + count + " " + lease;
    }

    /** Returns an answer of the store as text. */
    public static String text(final KvResult result) {
        if (result instanceof KvTxnResult txn) {
            final StringBuilder answer = new StringBuilder(txn.isThen() ? "then[" : "else[");
            txn.results().forEach(nested -> answer.append(text(nested)).append(';'));
            return answer.append("]@").append(txn.revision()).toString();
        }
        final KvRecords found = (KvRecords) result;
        return found.count() + (found.hasMore() ? "+" : "") + (found.isCut() ? "CUT" : "")
                + found.records().stream()
                        .map(entry -> text(
                                new String(entry.key(), ISO_8859_1),
                                new String(entry.value(), ISO_8859_1),
                                entry.valueLength(),
                                entry.createRevision(),
                                entry.modRevision(),
                                entry.changeCount(),
                                entry.leaseId()))
                        .toList()
                + "@" + found.revision();
    }
}
