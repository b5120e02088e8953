package io.balsa.simulation.story;

import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.RunResult;
import io.balsa.statemachine.StateHash;
import java.util.List;
import java.util.function.Consumer;

/**
 * A run that plays each story on a new cluster. The seed determines timeouts, delays and the numbers of entries.
 *
 * <p>Threading: one thread.
 */
public final class StoryRun {
    private record Story(String name, Consumer<StoryCluster> script) {}

    private static final List<Story> STORIES = List.of(
            new Story("old copy asks its voters", Stories::oldCopyAsksItsVoters),
            new Story("second leader of a term", cluster -> Stories.termHasTwoLeaders(cluster, false)),
            new Story("successor of the second leader", cluster -> Stories.termHasTwoLeaders(cluster, true)),
            new Story("offer of a rival", Stories::rivalOffersASnapshot),
            new Story("snapshot of a later leader", Stories::leaderGetsALaterSnapshot),
            new Story("snapshot beyond the leader", Stories::followerGetsALaterSnapshot),
            new Story("one of two is emptied", Stories::oneOfTwoVotersIsEmptied),
            new Story("joint membership left on request", Stories::jointMembershipIsLeftOnRequest),
            new Story("taken for a witness", Stories::nodeIsTakenForAWitness),
            new Story("blocking call in a callback", ClientStories::callbackBlocks),
            new Story("null from a caller", ClientStories::callerPassesNull),
            new Story("closed by the handler", ClientStories::handlerCloses),
            new Story("leaders with different limits", ClientStories::limitsDifferBetweenLeaders),
            new Story("late copy of an abandoned command", ClientStories::abandonedCommandArrivesLate),
            new Story("command behind its time", ClientStories::commandWaitsBehindItsTime),
            new Story("calls without a place", ClientStories::callsWaitForAPlace),
            new Story("absurd term", MessageStories::termIsAbsurd),
            new Story("absurd remembered index", MessageStories::rememberedIndexIsAbsurd),
            new Story("acknowledgement of a lost disk", MessageStories::acknowledgementOutlivesItsDisk),
            new Story("late transfer and an old copy", MessageStories::transferMeetsAnOldCopy),
            new Story("commit in a forgotten term", MessageStories::formerLeaderReplacesCommittedEntries),
            new Story("no file descriptors", PortStories::descriptorsRunOut),
            new Story("leader stops reading", PortStories::leaderStopsReading),
            new Story("crowd of clients", PortStories::crowdConnects),
            new Story("nodes exchange disks", DiskStories::nodesExchangeDisks),
            new Story("clusters exchange disks", DiskStories::clustersExchangeDisks),
            new Story("candidate of another origin", DiskStories::candidateHasAnotherOrigin),
            new Story("emptied survivor", DiskStories::survivorIsEmptied),
            new Story("old copies of a majority", DiskStories::majorityGetsOldCopies),
            new Story("recent copies of a majority", DiskStories::majorityGetsRecentCopies),
            new Story("last copy", LastCopyStory::play),
            new Story("last copy, second draw", LastCopyStory::play),
            new Story("last copy, third draw", LastCopyStory::play),
            new Story("unsynced majority without power", DiskStories::unsyncedMajorityLosesPower),
            new Story("long log compacted", DiskStories::longLogIsCompacted),
            new Story("received snapshot not synced", DiskStories::receivedSnapshotIsNotSynced),
            new Story("no name for a segment", DiskStories::nextSegmentGetsNoName),
            new Story("damaged record of a peer", DiskStories::recordOfAPeerIsDamaged),
            new Story("snapshot of an old log", EmptyNodeStories::snapshotMeetsAnotherLog),
            new Story("snapshot matches an old log", EmptyNodeStories::snapshotMatchesAnotherLog),
            new Story("stored snapshot matches an old log", EmptyNodeStories::storedSnapshotMatchesAnotherLog),
            new Story("awaited leader replaced", EmptyNodeStories::awaitedLeaderIsReplacedAtOnce),
            new Story("mistyped settings", OperatorStories::settingsAreMistyped),
            new Story("interrupted backup", OperatorStories::backupIsInterrupted),
            new Story("entry in a torn entry", OperatorStories::tornEntryContainsAnother),
            new Story("entry in a damaged entry", OperatorStories::damagedEntryContainsAnother),
            new Story("stalled handshakes", Stories::handshakesStall),
            new Story("majority starts empty", FoundingStories::majorityStartsEmpty),
            new Story("first election interrupted", FoundingStories::firstElectionIsInterrupted),
            new Story("sole founder returns empty", FoundingStories::soleFounderReturnsEmpty),
            new Story("emptied founder", EmptyNodeStories::founderIsEmptied),
            new Story("commit beyond a replaced leader", Stories::snapshotConflictsWithAReplacedLeader),
            new Story("loss of another log", EmptyNodeStories::lossOfAnotherLogIsReportedTwice),
            new Story("stored loss of another log", EmptyNodeStories::lossOfAnotherLogIsStored),
            new Story("copy of a running node", DiskStories::filesAreCopiedAtDifferentTimes),
            new Story("cut without new names", FullDiskStories::cutGetsNoNewName),
            new Story("full leader elected again", FullDiskStories::fullLeaderIsElectedAgain),
            new Story("only the full leader can win", FullDiskStories::onlyTheFullLeaderCanWin),
            new Story("status after an answer", OperatorStories::statusIsReadAfterAnAnswer),
            new Story("late report of a higher loss", EmptyNodeStories::higherLossIsReportedLate),
            new Story("slow confirmation", EmptyNodeStories::voterConfirmsSlowly),
            new Story("local reads after a restart", RestartStory::withItsDisk),
            new Story("local reads with an empty disk", RestartStory::withAnEmptyDisk),
            new Story("local reads with an old copy", RestartStory::withAnOldCopy),
            new Story("local reads without the last entries", RestartStory::withoutItsLastEntries),
            new Story("intact disk returns", EmptyNodeStories::intactDiskReturns),
            new Story("intact node cut off", EmptyNodeStories::intactNodeIsCutOff),
            new Story("disk lost before the first report", EmptyNodeStories::diskIsLostBeforeTheFirstReport));

    private final long seed;
    private long simulatedNs;
    private long messageCount;
    private int ledTerms;
    private long committedCount;

    public StoryRun(final long seed) {
        this.seed = seed;
    }

    /** Runs to the end, or to the first violation. */
    public RunResult run() {
        SimViolation violation = null;
        for (int i = 0; i < STORIES.size() && violation == null; i++) {
            try {
                play(STORIES.get(i));
            } catch (final SimViolation found) {
                violation = new SimViolation(found.property(), STORIES.get(i).name() + ": " + found.text(), found);
            } catch (final RuntimeException | Error thrown) {
                violation = SimViolation.unexpected(thrown);
            }
        }
        final long hash = StateHash.mix(StateHash.mix(committedCount, messageCount), simulatedNs);
        return new RunResult(violation, hash, simulatedNs, messageCount, 0, ledTerms, committedCount, new Effects());
    }

    private void play(final Story story) {
        final StoryCluster cluster = new StoryCluster(SimRandom.of(seed, story.name(), 0));
        story.script().accept(cluster);
        cluster.stop();
        simulatedNs += cluster.nowNs();
        messageCount += cluster.network().messageCount();
        ledTerms += cluster.checker().ledTerms();
        committedCount += cluster.checker().committedCount();
    }
}
