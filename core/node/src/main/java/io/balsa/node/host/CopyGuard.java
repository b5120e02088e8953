package io.balsa.node.host;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.LocationMark;
import io.balsa.network.OwnHost;
import io.balsa.node.Environment;
import io.balsa.node.Member;
import io.balsa.node.MemberSettings;
import io.balsa.node.NodeConfig;
import io.balsa.node.events.EventLog;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * Keeps a copy of a data directory from taking the place of its node or host. Two nodes with one id could vote twice in a term.
 *
 * <p>A copy and a move look the same: the directory starts at another place, and can still reach its cluster. No setting tells them apart,
 * because the settings are copied and adapted, too. So a move needs the deletion of the {@link LocationMark}.
 *
 * <p>Threading: the thread that starts the node. May block on the disk and on the network.
 */
public final class CopyGuard {
    private CopyGuard() {}

    /**
     * Checks the directory of a node or host on this machine. Takes no lock, and writes nothing.
     *
     * @throws StorageException if the directory may be a copy
     */
    public static void check(final Disk disk, final NodeConfig config) {
        check(disk, config, self -> OwnHost.isElsewhere(self.host(), self.peerPort()));
    }

    /** @param isElsewhere see {@link Environment#isElsewhere} */
    static void check(final Disk disk, final NodeConfig config, final Predicate<Member> isElsewhere) {
        final Path directory = config.dataDirectory();
        final LocationMark mark = LocationMark.read(disk, directory);
        if (mark == null || !mark.self().startsWith(config.nodeId() + "=")) {
            return;
        }
        final boolean isSameAddress = mark.self().equals(config.self().toString());
        // With bind, a copy starts even if its address still leads to the original: on the same machine, or on another
        // one.
        final boolean isBeside = !mark.listening().equals(config.listening().address())
                && !mark.directory().equals(directoryOf(config));
        final boolean hasMoved = !isSameAddress
                || isBeside
                || (mark.isLocal() && !config.listening().equals(config.self()) && isElsewhere.test(config.self()));
        if (hasMoved
                && LocationMark.hasTakenPart(disk, directory)
                && reachesFormerPeer(config, mark.members(), AddressFile.membersIn(disk, directory))) {
            throw new StorageException(
                    "this data directory may be a copy, which would take the place of its node: path="
                            + directory + ", was started as " + mark.self()
                            + (!isSameAddress
                                    ? ", now " + config.self()
                                    : isBeside
                                            ? ", with another data.dir and another bind"
                                            : ", which is another machine")
                            + "; to move the node, make sure that it never starts at its old place again, and delete "
                            + LocationMark.pathIn(directory) + ". For tests, restore a backup instead");
        }
    }

    /**
     * Returns whether a node still knows another one by its former address. If not, the whole cluster has moved or was copied.
     *
     * @param formerEntries the setting {@code members} at the last start
     * @param announced the addresses that the node has stored; an entry in the settings overrides one only if it has changed
     */
    private static boolean reachesFormerPeer(
            final NodeConfig config, final List<String> formerEntries, final List<Member> announced) {
        final Predicate<Member> isOther = member -> member.nodeId() != config.nodeId();
        return config.members().stream()
                        .filter(isOther)
                        .anyMatch(entry -> formerEntries.contains(entry.toString()) || announced.contains(entry))
                || announced.stream()
                        .filter(isOther)
                        .anyMatch(peer -> MemberSettings.find(config.members(), peer.nodeId()) == null);
    }

    private static String directoryOf(final NodeConfig config) {
        return URLEncoder.encode(
                config.dataDirectory().toAbsolutePath().normalize().toString(), StandardCharsets.UTF_8);
    }

    /** Records the place of a locked directory. A node must also start on a full disk, so a failure is only logged. */
    static void record(final Environment environment, final NodeConfig config) {
        final LocationMark former = LocationMark.read(environment.disk(), config.dataDirectory());
        final String self = config.self().toString();
        // A name may lead elsewhere for a while after it has got a new address.
        final boolean wasLocal = former != null && former.self().equals(self) && former.isLocal();
        final LocationMark mark = new LocationMark(
                self,
                wasLocal || environment.isHere(config.self()),
                config.members().stream().map(Member::toString).toList(),
                config.listening().address(),
                directoryOf(config));
        try {
            if (!mark.equals(former)) {
                mark.write(environment.disk(), config.dataDirectory());
            }
        } catch (final IOException e) {
            EventLog.logForHost(
                    System.Logger.Level.WARNING,
                    "node {0} cannot record its address, and tries again at its next start: file={1}, cause={2}",
                    config.nodeId(),
                    LocationMark.pathIn(config.dataDirectory()),
                    e);
        }
    }
}
