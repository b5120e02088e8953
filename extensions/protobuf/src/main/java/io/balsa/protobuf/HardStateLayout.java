package io.balsa.protobuf;

import io.balsa.consensus.raw.HardState;
import java.io.IOException;

/** The fields of a {@link HardState}, which are the same in both formats. */
final class HardStateLayout {
    private HardStateLayout() {}

    static void write(final FieldWriter out, final HardState state) throws IOException {
        out.number(1, state.term());
        out.number(2, state.voteId());
        out.number(3, state.commit());
    }

    static HardState read(final FieldReader in) throws IOException {
        long term = 0;
        long vote = 0;
        long commit = 0;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> term = in.number();
                case 2 -> vote = in.number();
                case 3 -> commit = in.number();
                default -> {}
            }
        }
        return new HardState(term, vote, commit);
    }
}
