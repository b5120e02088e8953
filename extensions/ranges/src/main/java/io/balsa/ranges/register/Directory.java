package io.balsa.ranges.register;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Knows the group of each key, and the open splits and merges. A change is recorded before its first step, and ends after its last one. So the
 * entry of a range is exact while the range takes part in no change.
 */
final class Directory {
    private static final int ROUTES_BEFORE = 4;
    private static final int MAX_ROUTES = 32;

    private final NavigableMap<Key, Integer> groupAt = new TreeMap<>();
    private final Set<Integer> groupIds = new HashSet<>();
    private final NavigableMap<Long, Change> changes = new TreeMap<>();
    private final Set<Integer> changingGroupIds = new HashSet<>();
    private long lastChangeId;
    private int lastGroupId = Route.FIRST_GROUP;

    Directory() {
        add(Key.FIRST, Route.FIRST_GROUP);
    }

    private void add(final Key start, final int groupId) {
        groupAt.put(start, groupId);
        groupIds.add(groupId);
    }

    List<Route> routesAround(final Key key) {
        Key start = groupAt.floorKey(key);
        for (int i = 0; i < ROUTES_BEFORE; i++) {
            start = Objects.requireNonNullElse(groupAt.lowerKey(start), start);
        }
        final List<Route> routes = new ArrayList<>();
        while (!start.isEnd() && routes.size() < MAX_ROUTES) {
            final Key end = Objects.requireNonNullElse(groupAt.higherKey(start), Key.END);
            routes.add(new Route(Objects.requireNonNull(groupAt.get(start)), new Span(start, end)));
            start = end;
        }
        return routes;
    }

    boolean hasEnded(final int groupId) {
        return groupId > Route.FIRST_GROUP
                && groupId <= lastGroupId
                && !groupIds.contains(groupId)
                && !changingGroupIds.contains(groupId);
    }

    Collection<Change> changes() {
        return changes.values();
    }

    List<Change> beginSplit(final int groupId, final Key key) {
        return groupAt.containsKey(key)
                        || groupAt.floorEntry(key).getValue() != groupId
                        || changingGroupIds.contains(groupId)
                ? List.of()
                : open(new Change(++lastChangeId, true, key, groupId, ++lastGroupId));
    }

    List<Change> beginMerge(final int groupId, final Key start) {
        final Map.Entry<Key, Integer> left = groupAt.lowerEntry(start);
        return left == null
                        || !Objects.equals(groupAt.get(start), groupId)
                        || changingGroupIds.contains(groupId)
                        || changingGroupIds.contains(left.getValue())
                ? List.of()
                : open(new Change(++lastChangeId, false, start, left.getValue(), groupId));
    }

    private List<Change> open(final Change change) {
        changes.put(change.id(), change);
        changingGroupIds.add(change.leftGroupId());
        changingGroupIds.add(change.rightGroupId());
        return List.of(change);
    }

    void end(final long changeId, final boolean hasHappened) {
        final Change change = changes.remove(changeId);
        if (change == null) {
            return;
        }
        changingGroupIds.remove(change.leftGroupId());
        changingGroupIds.remove(change.rightGroupId());
        if (hasHappened && change.isSplit()) {
            add(change.key(), change.rightGroupId());
        } else if (hasHappened) {
            groupAt.remove(change.key());
            groupIds.remove(change.rightGroupId());
        }
    }

    void writeTo(final Out out) {
        out.number(lastChangeId)
                .number(lastGroupId)
                .list(changes.values(), (to, change) -> change.writeTo(to))
                .list(groupAt.entrySet(), (to, range) -> to.key(range.getKey()).number(range.getValue()));
    }

    static Directory read(final In in) {
        final Directory directory = new Directory();
        directory.lastChangeId = in.number();
        directory.lastGroupId = in.integer();
        in.list(Change::read).forEach(directory::open);
        for (int left = in.integer(); left > 0; left--) {
            directory.add(in.key(), in.integer());
        }
        return directory;
    }
}
