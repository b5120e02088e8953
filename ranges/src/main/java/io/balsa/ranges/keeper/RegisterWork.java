package io.balsa.ranges.keeper;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.In;
import java.util.List;

/**
 * What was unfinished in the register at one time. Each list may be only a part.
 *
 * @param commits commits that the answer before this one has already counted in its version
 */
public record RegisterWork(long timeNs, long version, List<Commit> commits, List<Change> changes) {
    static RegisterWork read(final In in, final long nowNs) {
        return new RegisterWork(nowNs, in.number(), in.list(Commit::read), in.list(Change::read));
    }
}
