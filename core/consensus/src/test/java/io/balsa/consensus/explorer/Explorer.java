package io.balsa.consensus.explorer;

import io.balsa.consensus.explorer.Event.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Visits every world that can be reached from the first one with a given number of events, nearest worlds first.
 *
 * <p>For each visited world, the explorer stores only a 64-bit fingerprint, the previous world and the event between them. Two worlds with
 * the same fingerprint would count as one. With ten million worlds, this happens once in three hundred thousand explorations.
 */
final class Explorer {
    /**
     * Result of an exploration.
     *
     * @param states number of visited worlds
     * @param depth all worlds with up to this number of events were visited
     * @param complete whether there are no further worlds
     * @param violation the violation found, or null
     * @param path events that lead to the violation, starting with the prologue of the plan
     */
    record Result(
            int states,
            int depth,
            boolean complete,
            int coreStates,
            long coreRuns,
            @Nullable String violation,
            List<Event> path,
            Cores cores) {}

    private record Visit(World world, int number) {}

    private final Plan plan;
    private final Cores cores = new Cores();
    private final List<Event> prologue = new ArrayList<>();
    private final int maxStates;
    private final ObjLongConsumer<Integer> progress;
    private final Queue<Visit> frontier = new ArrayDeque<>();
    private final FingerprintSet visited = new FingerprintSet();
    private int[] parents = new int[1 << 12];
    private long[] events = new long[1 << 12];
    private int count;

    /**
     * Creates an explorer.
     *
     * @param maxStates limit for the number of worlds
     * @param progress periodically gets the depth and the number of worlds
     */
    Explorer(final Plan plan, final int maxStates, final ObjLongConsumer<Integer> progress) {
        this.plan = plan;
        this.maxStates = maxStates;
        this.progress = progress;
    }

    Result explore(final int maxDepth) {
        visit(afterPrologue(plan.warm() ? warmWorld() : World.first(plan, cores)), -1, 0);
        int depth = 0;
        while (!frontier.isEmpty() && depth < maxDepth && count < maxStates) {
            for (int left = frontier.size(); left > 0 && count < maxStates; left--) {
                final Visit visit = frontier.remove();
                for (final Event event : visit.world.events()) {
                    final World next;
                    try {
                        next = visit.world.after(event);
                    } catch (final Violation violation) {
                        return result(depth, violation.getMessage(), pathTo(visit.number, event));
                    }
                    visit(next, visit.number, event.packed());
                }
                progress.accept(depth, count);
            }
            depth += count < maxStates ? 1 : 0;
        }
        return result(depth, null, List.of());
    }

    private void visit(final World world, final int parent, final long event) {
        if (!visited.add(world.fingerprint())) {
            return;
        }
        if (count == parents.length) {
            parents = Arrays.copyOf(parents, count * 2);
            events = Arrays.copyOf(events, count * 2);
        }
        parents[count] = parent;
        events[count] = event;
        frontier.add(new Visit(world, count));
        count++;
    }

    /** Elects node 1, and delivers all messages. */
    private World warmWorld() {
        final World world =
                settled(World.first(plan, cores), new Event(plan.leases() ? Kind.TIMEOUT : Kind.CAMPAIGN, 1, 0));
        if (!world.node(1).raft().isLeader()) {
            throw new IllegalStateException("node 1 must lead before a warm plan begins: " + world);
        }
        return world;
    }

    private World afterPrologue(final World first) {
        World world = first;
        for (final Event event : plan.prologue()) {
            final Event known = switch (event.kind()) {
                case DELIVER -> world.oldest(event.argument(), event.nodeId());
                case OVERTAKE -> world.newest(event.argument(), event.nodeId());
                default -> event;
            };
            prologue.add(known);
            world = world.after(known);
        }
        return world.refreshed();
    }

    private World settled(final World before, final Event first) {
        @Nullable Event event = first;
        World world = before;
        while (event != null) {
            prologue.add(event);
            world = world.after(event);
            event = world.anyProgress();
        }
        return world;
    }

    private List<Event> pathTo(final int number, final Event last) {
        final List<Event> path = new ArrayList<>(List.of(last));
        for (int at = number; parents[at] >= 0; at = parents[at]) {
            path.add(Event.unpacked(events[at]));
        }
        Collections.reverse(path);
        path.addAll(0, prologue);
        return path;
    }

    private Result result(final int depth, final @Nullable String violation, final List<Event> path) {
        return new Result(
                count,
                violation == null ? depth : path.size() - prologue.size(),
                violation == null && frontier.isEmpty(),
                cores.stateCount(),
                cores.runs(),
                violation,
                path,
                cores);
    }
}
