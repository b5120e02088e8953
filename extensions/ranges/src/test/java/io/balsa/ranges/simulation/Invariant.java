package io.balsa.ranges.simulation;

/** What the store promises under all faults. */
enum Invariant {
    SERIAL("replaying the commits in the order of their versions reproduces every read"),
    REAL_TIME("a transaction sees all that was acknowledged before it began"),
    ONCE("a call commits at most once, and reports what the register has decided"),
    ONE_OWNER("no key has two ranges that serve it"),
    RECORD("the record of a commit outlives its locks"),
    HORIZON("a read below the horizon fails, and the horizon never passes a pin"),
    CALM("after the faults, every key is served, no lock is left, and all changes complete"),
    GREEN("all signals turn green without a repair, and the end of a group fails no probe"),
    SOUND("replicas agree, count their bytes correctly, and throw no exception"),
    REPEATABLE("a run depends only on its seed");

    final String text;

    Invariant(final String text) {
        this.text = text;
    }
}
