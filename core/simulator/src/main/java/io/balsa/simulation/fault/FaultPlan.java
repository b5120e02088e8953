package io.balsa.simulation.fault;

import static io.balsa.simulation.Moment.NONE;

import io.balsa.simulation.Moment;
import io.balsa.simulation.SimRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Defines how often each kind of fault happens in a run. All faults are drawn before the run starts, so that some can be left out later.
 */
public final class FaultPlan {
    /** With a higher intensity, a cluster would only fail. */
    public static final int MOST_INTENSITY = 10;

    private static final long SECOND_NS = 1_000_000_000L;

    /** A kind of fault, and the moment that it waits for. */
    private record Aim(FaultKind kind, Moment moment) {
        /** Name of the random generator for the faults. */
        String concern() {
            return moment != NONE ? kind + " at " + moment : kind.name();
        }
    }

    private final String name;
    private final int seconds;
    private final double intensity;
    private final Map<Aim, Double> perSecond = new LinkedHashMap<>();
    private int readers;
    private int callers;
    private boolean isHeavy;
    private boolean hasLateAlarms;
    private boolean leavesOutAMinority;
    private boolean fillsDisks;
    private boolean hasListeners;
    private boolean readsInAllModes;
    private boolean prefersALeader;
    private boolean isTyped;
    private boolean keepsStateOnDisk;
    private boolean hasSmallDisks;
    private boolean losesMajorities;
    private boolean isOfALog;
    private boolean hasSlowLinks;
    private boolean hasStories;
    private boolean hasGroups;
    private boolean hasPlacement;
    private boolean hasBadHosts;
    private boolean hasTenants;
    private boolean mixesAll;
    private boolean beginsSmall;
    private boolean isUpgrade;
    private boolean movesNodes;
    private boolean hasZones;
    private boolean hasIdleTimes;
    private boolean hasWitnesses;
    private boolean sparesFollowers;
    private boolean hasApplyThreads;
    /** 0 for any number. */
    private int nodes;

    public FaultPlan(final String name, final int seconds) {
        this(name, seconds, 1);
    }

    private FaultPlan(final String name, final int seconds, final double intensity) {
        this.name = name;
        this.seconds = seconds;
        this.intensity = intensity;
    }

    public FaultPlan with(final FaultKind kind, final double rate) {
        return with(kind, NONE, rate);
    }

    public FaultPlan with(final FaultKind kind, final Moment moment, final double rate) {
        perSecond.put(new Aim(kind, moment), rate);
        return this;
    }

    FaultPlan withReaders(final int count) {
        readers = count;
        return this;
    }

    FaultPlan withLateAlarms() {
        hasLateAlarms = true;
        return this;
    }

    FaultPlan withHeavyLoad() {
        isHeavy = true;
        return this;
    }

    FaultPlan withNodes(final int count) {
        nodes = count;
        return this;
    }

    FaultPlan withFewFounders() {
        beginsSmall = true;
        return this;
    }

    FaultPlan withMovingNodes() {
        movesNodes = true;
        return this;
    }

    FaultPlan withIdleTimes() {
        hasIdleTimes = true;
        return this;
    }

    FaultPlan withZones() {
        hasZones = true;
        return this;
    }

    FaultPlan withWitnesses() {
        hasWitnesses = true;
        return this;
    }

    FaultPlan withApplyThreads() {
        hasApplyThreads = true;
        return this;
    }

    FaultPlan withSpareFollowers() {
        sparesFollowers = true;
        return this;
    }

    public FaultPlan withUpgrade() {
        isUpgrade = true;
        return this;
    }

    FaultPlan withAllMixed() {
        mixesAll = true;
        return this;
    }

    FaultPlan withMinorityLeftOut() {
        leavesOutAMinority = true;
        return this;
    }

    FaultPlan withFullDisks() {
        fillsDisks = true;
        return this;
    }

    FaultPlan withListeners() {
        hasListeners = true;
        return this;
    }

    FaultPlan withReadModes() {
        readsInAllModes = true;
        return withListeners();
    }

    FaultPlan withPreferredLeader() {
        prefersALeader = true;
        return this;
    }

    FaultPlan withStateOnDisk() {
        keepsStateOnDisk = true;
        return this;
    }

    FaultPlan withTypedMachines() {
        isTyped = true;
        return this;
    }

    FaultPlan withSmallDisks() {
        hasSmallDisks = true;
        return this;
    }

    FaultPlan withLostMajorities() {
        losesMajorities = true;
        return this;
    }

    FaultPlan withALogAlone() {
        isOfALog = true;
        return this;
    }

    FaultPlan withSlowLinks() {
        hasSlowLinks = true;
        return this;
    }

    FaultPlan withGroups() {
        hasGroups = true;
        return this;
    }

    FaultPlan withPlacement() {
        hasPlacement = true;
        return this;
    }

    FaultPlan withBadHosts() {
        hasBadHosts = true;
        return withPlacement();
    }

    FaultPlan withTenants() {
        hasTenants = true;
        return withPlacement();
    }

    FaultPlan withStories() {
        hasStories = true;
        return this;
    }

    FaultPlan withCallers(final int count) {
        callers = count;
        return this;
    }

    public static List<FaultPlan> all() {
        return FaultPlans.ALL;
    }

    /**
     * Returns the plan with a name.
     *
     * @throws IllegalArgumentException if there is none; the message lists the plans
     */
    public static FaultPlan of(final String name) {
        for (final FaultPlan plan : all()) {
            if (plan.name.equals(name)) {
                return plan;
            }
        }
        throw new IllegalArgumentException("no such plan: plan=" + name + "; use one of " + names());
    }

    public static String names() {
        return String.join(", ", all().stream().map(FaultPlan::name).toList());
    }

    public String name() {
        return name;
    }

    /**
     * Returns this plan with a different number of faults.
     *
     * @param times factor, from 0 for no faults to {@link #MOST_INTENSITY}
     * @throws IllegalArgumentException if the factor is out of range
     */
    public FaultPlan withIntensity(final double times) {
        if (!(times >= 0 && times <= MOST_INTENSITY)) {
            throw new IllegalArgumentException(
                    "intensity out of range: intensity=" + times + ", min=0, max=" + MOST_INTENSITY);
        }
        final FaultPlan plan = new FaultPlan(name, seconds, times);
        plan.perSecond.putAll(perSecond);
        plan.isHeavy = isHeavy;
        plan.hasLateAlarms = hasLateAlarms;
        plan.leavesOutAMinority = leavesOutAMinority;
        plan.fillsDisks = fillsDisks;
        plan.hasListeners = hasListeners;
        plan.readsInAllModes = readsInAllModes;
        plan.prefersALeader = prefersALeader;
        plan.isTyped = isTyped;
        plan.keepsStateOnDisk = keepsStateOnDisk;
        plan.hasSmallDisks = hasSmallDisks;
        plan.losesMajorities = losesMajorities;
        plan.isOfALog = isOfALog;
        plan.hasSlowLinks = hasSlowLinks;
        plan.hasStories = hasStories;
        plan.hasGroups = hasGroups;
        plan.hasPlacement = hasPlacement;
        plan.hasBadHosts = hasBadHosts;
        plan.hasTenants = hasTenants;
        plan.nodes = nodes;
        plan.mixesAll = mixesAll;
        plan.beginsSmall = beginsSmall;
        plan.isUpgrade = isUpgrade;
        plan.movesNodes = movesNodes;
        plan.hasIdleTimes = hasIdleTimes;
        plan.hasZones = hasZones;
        plan.hasWitnesses = hasWitnesses;
        plan.hasApplyThreads = hasApplyThreads;
        plan.sparesFollowers = sparesFollowers;
        return plan.withCallers(callers).withReaders(readers);
    }

    /** Returns the factor for the number of faults. */
    public double intensity() {
        return intensity;
    }

    /** Returns whether the clients are silent most of the time, and the nodes sleep through ticks. */
    public boolean hasIdleTimes() {
        return hasIdleTimes;
    }

    /** Returns whether only the later builds of the state machine use timers and events. */
    public boolean hasLateAlarms() {
        return hasLateAlarms;
    }

    /** Returns whether only some nodes form the first cluster, and the others are added later. */
    public boolean beginsSmall() {
        return beginsSmall;
    }

    /** Returns whether a rolling upgrade of the state machine is under way during the faults, and ends afterwards. */
    public boolean isUpgrade() {
        return isUpgrade;
    }

    /** Returns whether nodes join and move without new settings for the others. */
    public boolean movesNodes() {
        return movesNodes;
    }

    /** Returns whether the nodes are in zones, and an operator requires and lifts the rule that commits need two of them. */
    public boolean hasZones() {
        return hasZones;
    }

    /** Returns whether the last nodes are witnesses, which an operator adds. */
    public boolean hasWitnesses() {
        return hasWitnesses;
    }

    /** Returns whether leaders hold entries back from followers that no commit needs. Every plan does so with each seventh seed. */
    public boolean sparesFollowers(final long seed) {
        return sparesFollowers || seed % 7 == 4;
    }

    /** Returns whether state machines run beside the duty cycle. Every plan does so with each thirteenth seed. */
    public boolean hasApplyThreads(final long seed) {
        return hasApplyThreads || seed % 13 == 11 || (keepsStateOnDisk && seed % 2 == 0);
    }

    /** Returns whether the only faults are stalls of apply threads, which must cause no election. */
    public boolean onlyStalls() {
        return hasApplyThreads && perSecond.keySet().stream().allMatch(aim -> aim.kind() == FaultKind.BLOCKED_COMMAND);
    }

    /** Returns whether connections between nodes are refused. Only the real transport notices that. */
    public boolean refusesConnections() {
        return perSecond.keySet().stream().anyMatch(aim -> aim.kind() == FaultKind.FIREWALL);
    }

    /** Returns whether there are no faults. */
    public boolean isQuiet() {
        return perSecond.isEmpty();
    }

    /** Returns whether a majority must work without the other nodes for a while after the faults. */
    public boolean leavesOutAMinority() {
        return leavesOutAMinority;
    }

    /** Returns whether some disks become full after the faults, and stay full for a while. */
    public boolean fillsDisks() {
        return fillsDisks;
    }

    /** Returns whether each node notifies a listener when it becomes leader. */
    public boolean hasListeners() {
        return hasListeners;
    }

    /** Returns whether clients read in all modes. Otherwise they always ask a majority. */
    public boolean readsInAllModes() {
        return readsInAllModes;
    }

    /** Returns whether the nodes have priorities as leaders. */
    public boolean prefersALeader() {
        return prefersALeader;
    }

    /** Returns whether the state machines keep their own state in files. */
    public boolean keepsStateOnDisk() {
        return keepsStateOnDisk;
    }

    /** Returns whether the nodes run a typed state machine, and often compare their states. */
    public boolean isTyped() {
        return isTyped;
    }

    /** Returns whether the disks have room for only a few snapshots and log segments. */
    public boolean hasSmallDisks() {
        return hasSmallDisks;
    }

    /** Returns whether majorities lose their disks. Then fewer promises hold, see {@code BeyondRun}, which draws its own faults. */
    public boolean losesMajorities() {
        return losesMajorities;
    }

    /** Returns whether the plan tests only the log of one node, see {@code LogRun}, which draws its own events. */
    public boolean isOfALog() {
        return isOfALog;
    }

    /** Returns whether the links between the nodes are slow, see {@code SlowLinkRun}, which draws its own events. */
    public boolean hasSlowLinks() {
        return hasSlowLinks;
    }

    /** Returns whether the machines run hosts with many groups. A change of members then moves a replica of one group. */
    public boolean hasGroups() {
        return hasGroups;
    }

    /** Returns whether hosts place their replicas by themselves. Without {@link #hasGroups}, the events follow a script. */
    public boolean hasPlacement() {
        return hasPlacement;
    }

    /** Returns whether that script is {@link io.balsa.simulation.scale.TroubleRun}. */
    public boolean hasBadHosts() {
        return hasBadHosts;
    }

    /** Returns whether that script is {@link io.balsa.simulation.scale.TenantRun}. */
    public boolean hasTenants() {
        return hasTenants;
    }

    /** Returns whether the events follow scripts, see {@link io.balsa.simulation.story.StoryRun}. */
    public boolean hasStories() {
        return hasStories;
    }

    /** Returns how many of the writing clients use blocking calls. These clients often give up, so there are no swaps in such a run. */
    public int callers() {
        return callers;
    }

    /** Returns the number of additional clients that only read. */
    public int readers() {
        return readers;
    }

    /** Returns whether clients send more requests than the cluster can handle. */
    public boolean isHeavy() {
        return isHeavy;
    }

    /** Returns the number of nodes of a run. Most clusters have three, as in most runs; each size occurs within thirty seeds. */
    public int nodesOf(final long seed) {
        if (nodes > 0) {
            return nodes;
        }
        if (hasGroups) {
            return (hasPlacement ? 4 : 3) + (int) Math.floorMod(seed, 5L) % 3;
        }
        return switch ((int) Math.floorMod(seed, 10L)) {
            case 5 -> new int[] {4, 6, 7}[(int) Math.floorMod(seed / 10, 3L)];
            case 6, 7 -> 5;
            case 8 -> hasWitnesses ? 4 : 2;
            case 9 -> hasWitnesses ? 3 : 1;
            default -> 3;
        };
    }

    /** Returns the duration of the faults, in simulated nanoseconds. */
    public long stormNs() {
        return seconds * SECOND_NS;
    }

    /** Returns the plans for a run: this plan, or, if it mixes all plans, a few of them. */
    public FaultPlan drawnBy(final long seed) {
        if (!mixesAll) {
            return this;
        }
        final SimRandom random = SimRandom.of(seed, "mixture", 0);
        final FaultPlan mixture = new FaultPlan(name, seconds, intensity);
        final List<FaultPlan> plans = all().stream()
                .filter(plan -> !plan.sparesFollowers
                        && !plan.hasApplyThreads
                        && !plan.keepsStateOnDisk
                        && !plan.movesNodes
                        && !plan.refusesConnections()
                        && !plan.hasZones
                        && !plan.hasWitnesses
                        && !plan.hasStories
                        && !plan.hasGroups
                        && !plan.hasPlacement
                        && !plan.hasIdleTimes)
                .toList();
        for (long left = random.between(3, 8); left > 0; left--) {
            final List<Map.Entry<Aim, Double>> aims =
                    List.copyOf(plans.get(random.below(plans.size())).perSecond.entrySet());
            if (!aims.isEmpty()) {
                final Map.Entry<Aim, Double> aim = aims.get(random.below(aims.size()));
                mixture.perSecond.put(aim.getKey(), aim.getValue());
            }
        }
        mixture.isHeavy = random.happens(0.2);
        mixture.hasLateAlarms = random.happens(0.2);
        mixture.beginsSmall = random.happens(0.1);
        return mixture.withReaders(random.below(3));
    }

    /** Draws the faults of a run, in order of time. */
    public List<Fault> draw(final long seed, final int nodeCount) {
        final List<Fault> faults = new ArrayList<>();
        drawnBy(seed).perSecond.forEach((aim, rate) -> {
            final SimRandom random = SimRandom.of(seed, aim.concern(), 0);
            // Each run has its own mixture of faults.
            final double mixed = random.below(3) * rate * intensity;
            if (mixed > 0) {
                long atNs = random.exponential(SECOND_NS / mixed);
                while (atNs < stormNs()) {
                    faults.add(Fault.draw(aim.kind(), aim.moment(), atNs, nodeCount, random));
                    atNs += 1 + random.exponential(SECOND_NS / mixed);
                }
            }
        });
        // The calm ends all other faults, but it cannot make a command return.
        faults.removeIf(
                fault -> fault.kind() == FaultKind.BLOCKED_COMMAND && fault.atNs() + fault.durationNs() > stormNs());
        faults.sort(Comparator.comparingLong(Fault::atNs));
        return faults;
    }
}
