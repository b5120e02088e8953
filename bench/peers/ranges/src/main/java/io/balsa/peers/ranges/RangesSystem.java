package io.balsa.peers.ranges;

import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.TransferSystem;
import io.balsa.client.ClientException;
import io.balsa.ranges.RangeStatus;
import io.balsa.ranges.RangeStore;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Balsa's transactional store. Accounts get small ranges, except in the variant {@code default}. The variant {@code split} fills them
 * evenly, which gives eight ranges of equal size. The variant {@code clients} is like {@code default}, with eight clients in one process.
 * It has the small convoys of eight client processes, but only one JVM to warm up.
 */
public final class RangesSystem implements TransferSystem {
    private static final System.Logger LOG = System.getLogger(RangesSystem.class.getName());

    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(5);

    private static final String DEFAULT = "default";
    private static final String SPLIT = "split";
    private static final String CLIENTS = "clients";
    private static final int CLIENT_COUNT = 8;

    private final Bank bank = new Bank();
    private final String variant;
    private int rangeCount;

    /** Called by the service loader. */
    public RangesSystem() {
        this("");
    }

    private RangesSystem(final String variant) {
        this.variant = variant;
    }

    @Override
    public PeerSystem variant(final String name) {
        return List.of(DEFAULT, SPLIT, CLIENTS).contains(name)
                ? new RangesSystem(name)
                : TransferSystem.super.variant(name);
    }

    /** A host that does not know the number of accounts keeps the default size of a range. */
    private PeerSetup ofHosts(final PeerSetup setup) {
        return variant.equals(DEFAULT) || variant.equals(CLIENTS) ? setup.with(PeerSetup.Key.ACCOUNTS, 0) : setup;
    }

    @Override
    public String name() {
        return "ranges";
    }

    @Override
    public String title() {
        return "Balsa's range store"
                + switch (variant) {
                    case DEFAULT -> ", default settings";
                    case CLIENTS -> ", default settings, " + CLIENT_COUNT + " clients in one process";
                    case SPLIT -> rangeCount == 0 ? ", small ranges" : ", " + rangeCount + " ranges";
                    default -> "";
                };
    }

    @Override
    public boolean supports(final StoreLoad.Kind kind) {
        return kind.isYcsb() || kind == StoreLoad.Kind.TRANSFER || kind == StoreLoad.Kind.RESTART;
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        final String heap = RangesNode.quarterMegabytes(setup) + "m";
        return setup.memoryMegabytes() == 0
                ? ofHosts(setup).java(RangesNode.class, node)
                : ofHosts(setup).java(RangesNode.class, node, "-Xms" + heap, "-Xmx" + heap);
    }

    @Override
    public void fill(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        try (RangeStore store = open(setup)) {
            await("the store to start", () -> answers(store));
            final long startNs = System.nanoTime();
            (load.kind() == StoreLoad.Kind.TRANSFER ? Table.accounts() : Table.records(valueBytes))
                    .fill(store, load.keys(), variant.equals(SPLIT));
            final long splitBytes = RangesNode.settings(ofHosts(setup)).splitBytes();
            await(
                    "the ranges to split",
                    () -> store.ranges().stream()
                            .allMatch(range -> range.problem().isEmpty() && range.liveBytes() <= splitBytes));
            LOG.log(
                    Level.INFO,
                    "filled: seconds=" + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + ", "
                            + describe(store));
        }
    }

    private static boolean answers(final RangeStore store) {
        try {
            return !store.ranges().isEmpty();
        } catch (final ClientException e) {
            LOG.log(Level.INFO, "no answer yet: " + e.getMessage());
            return false;
        }
    }

    private static void await(final String what, final BooleanSupplier isDone) {
        final long startNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - startNs > PATIENCE_NS) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    static String describe(final RangeStore store) {
        final List<RangeStatus> ranges = store.ranges();
        return "ranges=" + ranges.size() + ", liveBytes="
                + ranges.stream().mapToLong(RangeStatus::liveBytes).sum() + ", oldBytes="
                + ranges.stream().mapToLong(RangeStatus::oldBytes).sum();
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        return switch (load.kind()) {
            case TRANSFER -> bank.client(load, accounts(setup));
            case RESTART -> {
                final RangeStore store = open(setup);
                await("the store to start", () -> answers(store));
                yield new EveryRangeClient(store);
            }
            default -> new YcsbClient(open(setup), load, valueBytes);
        };
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        throw new UnsupportedOperationException("the range store takes no plain commands");
    }

    @Override
    public Bank.Accounts accounts(final PeerSetup setup) {
        final List<RangeStore> stores = Stream.generate(() -> open(setup))
                .limit(variant.equals(CLIENTS) ? CLIENT_COUNT : 1)
                .toList();
        return new RangeAccounts(stores, count -> rangeCount = count);
    }

    private static RangeStore open(final PeerSetup setup) {
        return RangeStore.open(setup.addresses(BalsaSystem.CLIENT_PORT));
    }
}
