/**
 * The Raft algorithm of Balsa, without log, state machine or transport. It needs no other library and no JVM flag.
 *
 * <p>Applications use the classes that the Javadoc describes. Other classes are internal, and may change in any release.
 */
// io.balsa.core is compiled later, so the compiler cannot find it.
@SuppressWarnings("module")
module io.balsa.consensus {
    requires static org.jspecify;

    exports io.balsa.consensus;
    exports io.balsa.consensus.membership;
    exports io.balsa.consensus.progress;
    exports io.balsa.consensus.raw;
    exports io.balsa.consensus.quorum to io.balsa.core;
}
