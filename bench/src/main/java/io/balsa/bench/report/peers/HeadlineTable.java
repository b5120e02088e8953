package io.balsa.bench.report.peers;

import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.balsa.PlacementSystem;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.Feed;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.MarkdownTables;
import io.balsa.compare.report.Table;
import io.balsa.disk.PathText;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** The most important figures, with one column for each system. The table is used on the terminal, in the page and in a README. */
public final class HeadlineTable {
    private static final String NONE = "-";

    private final PeersRecord run;
    private final PeerFigures figures;

    /** Creates the table of a run. */
    public HeadlineTable(final PeersRecord run) {
        this.run = run;
        figures = new PeerFigures(run);
    }

    /** Returns the table. */
    public Table table() {
        final List<String> columns = new ArrayList<>(List.of("<" + setup(run.plan())));
        columns.addAll(figures.titles().values());
        final Table table = new Table(
                run.plan().hasRaftGroups() ? "Many groups" : "Compared with other systems",
                columns.toArray(new String[0]));
        for (final PeerLoad load : figures.loads()) {
            for (final PeerMeasure measure : PeerMeasure.of(load)) {
                if (measure.isHeadline(load)) {
                    table.row(row(load, measure));
                }
            }
            if (load.isCold()) {
                table.row(toWarm(load));
            }
        }
        return table;
    }

    /** Returns {@link #table}, and in a run with many groups also the ratios. A run with variants has a table for each load instead, and a run with events one for each system. */
    public List<Table> tables() {
        if (run.plan().hasEvents()) {
            return figures.titles().keySet().stream()
                    .map(system -> new EventTable(figures, system).table())
                    .toList();
        }
        if (hasVariants()) {
            return figures.loads().stream().map(this::variants).toList();
        }
        return run.plan().hasRaftGroups() ? List.of(table(), new GroupFigures(figures).ratios()) : List.of(table());
    }

    /** Returns whether Balsa runs in several variants. */
    boolean hasVariants() {
        return run.plan().systems().stream().filter(run.plan()::isBalsa).count() > 1;
    }

    /** Returns a row for each system, with the ratios of its rate to that of each peer. */
    private Table variants(final PeerLoad load) {
        final List<String> columns = new ArrayList<>(List.of("<" + setup(run.plan()) + "; " + load.words()));
        PeerMeasure.of(load).forEach(measure -> columns.add(measure.words()));
        figures.peers()
                .forEach(peer -> columns.add("rate to " + figures.titles().get(peer)));
        final Table table = new Table("Compared with other systems", columns.toArray(new String[0]));
        figures.titles().forEach((system, title) -> {
            final List<String> cells = new ArrayList<>(List.of(title));
            PeerMeasure.of(load).forEach(measure -> cells.add(figures.text(system, load, measure)));
            for (final String peer : figures.peers()) {
                final String ratio =
                        figures.advantage(system, peer, load, PeerMeasure.RATE).wordsWithMedian();
                cells.add(ratio.isEmpty() || peer.equals(system) ? NONE : ratio);
            }
            table.row(cells.toArray(new String[0]));
        });
        return table;
    }

    /** Returns the explanation of the figures. */
    public String caption() {
        final int rounds = run.plan().rounds();
        final int starts = run.plan().starts();
        return (rounds == 1 ? "One round" : "Medians of " + rounds + " rounds")
                + (starts == rounds
                        ? ""
                        : " on " + (starts == 1 ? "one start" : starts + " starts") + " of each system")
                + (figures.peers().isEmpty() || run.plan().hasRaftGroups()
                        ? "."
                        : hasVariants()
                                ? "; each round gives one ratio, and the brackets show the lowest and the highest."
                                : "; the brackets show how many times better Balsa was, from its worst round to its best.")
                + figures.failedRounds()
                + figures.doubt();
    }

    /** Returns the table as Markdown, with its caption, the machine and the commit. */
    public String markdown(final Environment environment) {
        return tables().stream().map(MarkdownTables::render).collect(Collectors.joining("\n")) + "\n" + caption()
                + " Measured with `" + PathText.command("bench peers ") + option()
                + "` at commit " + environment.commit7()
                + (environment.dirty() ? " with local changes" : "") + " on " + MachineFacts.sentence(run, environment)
                + "\n";
    }

    private String option() {
        if (run.plan().hasEvents()) {
            return run.plan().balsa().equals(PlacementSystem.NAME) ? "--placement" : "--large-state";
        }
        if (run.plan().loads().stream().anyMatch(PeerLoad::isCold)) {
            return "--cold";
        }
        if (run.plan().loads().stream().anyMatch(PeerLoad::hasGreedyClient)) {
            return "--greedy";
        }
        if (Contender.of(run.plan().balsa()).variant().equals(Feed.VARIANT)) {
            return "--feed";
        }
        if (run.plan().hasRanges()) {
            return "--ranges";
        }
        if (run.plan().hasRaftGroups()) {
            return "--groups "
                    + new GroupFigures(figures)
                            .counts().stream().map(String::valueOf).collect(Collectors.joining(","))
                    + (run.plan().durable() ? "" : " --mode memory");
        }
        final StoreLoad store = run.plan().loads().get(0).store();
        if (store != null) {
            return switch (store.kind()) {
                case YCSB_A -> "--ycsb " + store.keys();
                case KUBERNETES -> "--etcd-api --kubernetes";
                default -> "--etcd-api";
            };
        }
        return run.plan().durable() ? "--mode durable" : "--mode memory";
    }

    /** Describes the setup that all figures share, such as the number of nodes. */
    static String setup(final PeersPlan plan) {
        final List<Integer> sizes = sizes(plan);
        final boolean hasRelays = plan.loads().stream().anyMatch(load -> load.delayMs() > 0);
        return plan.nodes()
                + (hasRelays ? " nodes behind relays" : " nodes")
                + (plan.hosts().names().isEmpty()
                        ? ""
                        : " on " + String.join(", ", plan.hosts().names())) + ", "
                + (plan.clients() == 1 ? "" : plan.clients() + " clients, ")
                + (plan.durable() ? "synced to disk" : "in memory")
                + (plan.memoryMegabytes() == 0
                        ? ""
                        : ", " + Format.count(plan.memoryMegabytes()) + " MiB of memory each")
                + (sizes.size() == 1
                        ? (plan.loads().get(0).store() == null ? ", commands of " : ", values of ") + sizes.get(0)
                                + " bytes"
                        : "");
    }

    /** Returns the description of a load. The description includes the size of the commands if the loads differ in size. */
    static String words(final PeersPlan plan, final PeerLoad load) {
        return load.words() + (sizes(plan).size() == 1 ? "" : ", " + Format.count(load.commandBytes()) + " bytes");
    }

    private static List<Integer> sizes(final PeersPlan plan) {
        return plan.loads().stream().map(PeerLoad::commandBytes).distinct().toList();
    }

    /** Divides the rate of each system on cold code by its own rate under the first load. */
    private String[] toWarm(final PeerLoad load) {
        final List<String> cells = new ArrayList<>(List.of("rate to the warm rate, " + load.event()));
        for (final String system : figures.titles().keySet()) {
            final OptionalDouble cold = figures.median(system, load, PeerMeasure.RATE);
            final OptionalDouble warm = figures.median(system, figures.loads().get(0), PeerMeasure.RATE);
            cells.add(
                    cold.isEmpty() || warm.isEmpty()
                            ? NONE
                            : "%.2f".formatted(cold.getAsDouble() / warm.getAsDouble()));
        }
        return cells.toArray(new String[0]);
    }

    private String[] row(final PeerLoad load, final PeerMeasure measure) {
        final List<String> cells = new ArrayList<>(List.of(measure.words() + ", " + words(run.plan(), load)));
        for (final String system : figures.titles().keySet()) {
            final String ratio = system.equals(run.plan().balsa()) || run.plan().hasRaftGroups()
                    ? ""
                    : figures.advantage(system, load, measure).words();
            cells.add(figures.text(system, load, measure) + (ratio.isEmpty() ? "" : " (" + ratio + ")"));
        }
        return cells.toArray(new String[0]);
    }
}
