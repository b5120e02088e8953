package io.balsa.testkit;

import io.balsa.client.GroupClient;
import io.balsa.disk.Disk;
import io.balsa.simulation.service.GroupService;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.StateMachine;
import io.balsa.typed.TypedStateMachine;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * One run of a service with several groups: the resources of its hosts, and its client. The log contains only the number of each request, so
 * the small limits of the simulated hosts do not restrict the service.
 *
 * <p>Threading: one thread.
 */
final class GroupTrial<K, C, Q, R> implements GroupService, AutoCloseable {
    private static final int QUERY_EVERY = 8;
    /** One of this many commands comes from a client that knows of no split. */
    private static final int NEWCOMER_EVERY = 6;

    /** What a host shares among its groups, and the factory that uses it. */
    record HostParts(AutoCloseable shared, IntFunction<? extends StateMachine> machines) {}

    /** @param key position in {@link #keys} */
    record Request<C>(int key, C command, boolean isSplit) {}

    final Sharding<K, C, Q, R> sharding;
    final List<K> keys;
    /** Has the problem, the model and the folders of all groups. */
    final Replicas<C, Q, R> all;

    private final Simulated.Opener<HostParts> hosts;
    private final Map<Integer, KeyGroup<C, Q, R>> groups = new TreeMap<>();
    private final Map<Integer, List<AutoCloseable>> openByHost = new TreeMap<>();
    private final List<Request<C>> requests = new ArrayList<>();
    /** By key, the group that the client asks first. */
    private final int[] routes;

    private int nextChildId;

    GroupTrial(
            final Service<C, Q, R> service,
            final Sharding<K, C, Q, R> sharding,
            final Simulated.Opener<HostParts> hosts,
            final long seed,
            final Set<Misuse> provoked) {
        this.sharding = sharding;
        this.hosts = hosts;
        keys = List.copyOf(sharding.keys());
        routes = keys.stream().mapToInt(sharding::firstGroupOf).toArray();
        nextChildId = IntStream.of(routes).max().orElseThrow() + 1;
        all = new Replicas<>(service, seed, true, provoked);
    }

    @Override
    public int[] firstGroups() {
        return keys.stream().mapToInt(sharding::firstGroupOf).distinct().toArray();
    }

    @Override
    public IntFunction<StateMachine> onHostStart(final int hostId, final Disk disk) {
        final List<AutoCloseable> open = new ArrayList<>();
        CloseHelper.closeAll(openByHost.put(hostId, open));
        final HostParts process;
        try {
            process = hosts.open(Files.createDirectories(all.folders().resolve("host-" + hostId)));
        } catch (final Exception e) {
            throw all.fail("opening what the groups of a host share throws " + e, e);
        }
        open.add(process.shared());
        return groupId -> {
            final StateMachine own = process.machines().apply(groupId);
            final KeyGroup<C, Q, R> group = groups.computeIfAbsent(groupId, id -> firstGroup(id, own));
            final StateMachine machine = ServiceMachine.around(
                    hostId, false, new KeyWatch<>(this, group, hostId), own, disk, group.replicas);
            if (machine instanceof DiskServiceMachine) {
                open.add(0, machine);
            }
            return machine;
        };
    }

    private KeyGroup<C, Q, R> firstGroup(final int id, final StateMachine machine) {
        final KeyGroup<C, Q, R> group = new KeyGroup<>(id, all.ofGroup(id, machine instanceof TypedStateMachine), null);
        IntStream.range(0, keys.size()).filter(key -> firstGroupOf(key) == id).forEach(group.owned::set);
        return group;
    }

    /** Records the child of a split that a replica has applied for the first time. */
    KeyGroup<C, Q, R> addChild(final int id, final KeyGroup<C, Q, R> parent, final SplitCheck split) {
        final KeyGroup<C, Q, R> child =
                new KeyGroup<>(id, all.ofGroup(id, parent.replicas.service().isTyped()), split);
        if (groups.putIfAbsent(id, child) != null) {
            throw split.fail(
                    "a split uses the id of another group", "", "each child needs an id that no group has had");
        }
        return child;
    }

    Request<C> requestIn(final CommittedCommand entry) {
        return requests.get(entry.buffer().getInt(entry.offset(), ByteOrder.BIG_ENDIAN));
    }

    @Override
    public CompletableFuture<?> request(final GroupClient client, final long choice) {
        final Random random = new Random(choice);
        final int key = random.nextInt(keys.size());
        if (random.nextInt(QUERY_EVERY) == 0) {
            return client.group(routes[key]).queryAsync(new byte[1]);
        }
        return command(client, key, random.nextInt(NEWCOMER_EVERY) == 0 ? firstGroupOf(key) : routes[key], random);
    }

    private CompletableFuture<Void> command(
            final GroupClient client, final int key, final int groupId, final Random random) {
        final byte[] number = add(new Request<>(key, sharding.command(keys.get(key), random), false));
        return follow(client, key, number, List.of(groupId));
    }

    /** Sends a command to the last group of a path, and then to the group that its answer names. */
    private CompletableFuture<Void> follow(
            final GroupClient client, final int key, final byte[] number, final List<Integer> path) {
        routes[key] = path.get(path.size() - 1);
        return client.group(routes[key]).commandAsync(number).thenCompose(response -> {
            final int named = ByteBuffer.wrap(response).getInt();
            if (named == Sharding.HERE) {
                return CompletableFuture.completedFuture(null);
            }
            final int next = named == Sharding.ELSEWHERE ? ownerOf(key) : named;
            final List<Integer> longer =
                    Stream.concat(path.stream(), Stream.of(next)).toList();
            if (path.contains(next) || !groups.containsKey(next)) {
                throw all.fail(
                        "a client cannot find a key: key=" + keys.get(key) + ", named groups=" + longer + ", owner="
                                + ownerOf(key) + "\na group must name the child that has got the key",
                        null);
            }
            return follow(client, key, number, longer);
        });
    }

    @Override
    public CompletableFuture<?> split(final GroupClient client, final long choice) {
        final int key = (int) (choice % keys.size());
        final C command = sharding.split(keys.get(key), nextChildId++);
        return command == null
                ? CompletableFuture.completedFuture(null)
                : client.group(ownerOf(key)).commandAsync(add(new Request<>(key, command, true)));
    }

    /** A run without a split would prove little, so this tries each key until one succeeds. */
    @Override
    public CompletableFuture<?> visitAll(final GroupClient client) {
        CompletableFuture<?> splits = CompletableFuture.completedFuture(null);
        for (int i = 0; i < keys.size(); i++) {
            final int key = i + keys.size() / 2;
            splits = splits.thenCompose(none -> hasSplit()
                    ? CompletableFuture.completedFuture(null)
                    : split(client, key).thenRun(() -> {}));
        }
        return splits.thenCompose(none -> {
            if (!hasSplit() && requests.stream().anyMatch(Request::isSplit)) {
                throw all.fail(
                        "no command has split a group, although each key was tried; for example: "
                                + Objects.requireNonNull(groups.get(firstGroupOf(0))).lastSplitAnswer,
                        null);
            }
            return CompletableFuture.allOf(IntStream.range(0, keys.size())
                    .mapToObj(key -> command(client, key, firstGroupOf(key), new Random(requests.size())))
                    .toArray(CompletableFuture<?>[]::new));
        });
    }

    private boolean hasSplit() {
        return groups.size() > firstGroups().length;
    }

    private byte[] add(final Request<C> request) {
        requests.add(request);
        return ByteBuffer.allocate(Integer.BYTES).putInt(requests.size() - 1).array();
    }

    private int firstGroupOf(final int key) {
        return sharding.firstGroupOf(keys.get(key));
    }

    private int ownerOf(final int key) {
        return groups.values().stream()
                .filter(group -> group.owned.get(key))
                .mapToInt(group -> group.id)
                .findAny()
                .orElse(firstGroupOf(key));
    }

    @Override
    public void check() {
        all.check();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(() -> openByHost.values().forEach(CloseHelper::closeAll), all);
    }
}
