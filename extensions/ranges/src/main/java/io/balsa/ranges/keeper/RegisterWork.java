package io.balsa.ranges.keeper;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Pin;
import java.util.List;

/**
 * What was unfinished in the register at one time. Each list may be only a part.
 *
 * @param commits commits that the answer before this one has already counted in its version
 * @param pinCount number of pins; 0 in format 1
 * @param oldestPin the pin with the lowest version, or nothing
 */
public record RegisterWork(
        long timeNs, long version, List<Commit> commits, List<Change> changes, long pinCount, List<Pin> oldestPin) {
    static RegisterWork read(final In in, final long nowNs) {
        final long version = in.number();
        final List<Commit> commits = in.list(Commit::read);
        final List<Change> changes = in.list(Change::read);
        return in.numberOr(Format.NO_STORE) == Format.NO_STORE
                ? new RegisterWork(nowNs, version, commits, changes, 0, List.of())
                : new RegisterWork(nowNs, version, commits, changes, in.number(), in.list(Pin::read));
    }
}
