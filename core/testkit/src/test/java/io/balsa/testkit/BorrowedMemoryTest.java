package io.balsa.testkit;

import static io.balsa.testkit.Highest.reportAbout;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The test kit names each misuse of borrowed memory, without a model or a hash, and blames no other mistake on it. */
@Slow
class BorrowedMemoryTest {
    private static final String KEPT = "the state machine has kept the borrowed ";
    private static final String UNWRITTEN = "an answer has unwritten bytes\n";

    @Test
    void shouldNameAFlyweightOnACommand() {
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    void keep(final CommittedCommand command) {
                        best.wrap(command.buffer(), command.offset(), Long.BYTES);
                    }

                    @Override
                    public long stateHash() {
                        return best.getLong(0);
                    }
                }))
                .startsWith(KEPT + "buffer of a command\n")
                .contains("copy the bytes", "\nfirst effect: replicas differ", "replay(1)")
                .doesNotContain("a random number");
    }

    @Test
    void shouldNameAKeptCommandThatNoResultShows() {
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    void keep(final CommittedCommand command) {
                        best.wrap(command.buffer(), command.offset(), Long.BYTES);
                    }

                    @Override
                    void answer(final ResponseWriter response, final long number) {}
                }))
                .startsWith(KEPT + "buffer of a command\n")
                .contains("first effect: the snapshot changes");
    }

    @Test
    void shouldNameTheBufferOfATypedCommand() {
        assertThat(reportAbout(Simulated.cluster(() -> new Counters() {
                            private DirectBuffer last = new UnsafeBuffer(new byte[3]);

                            @Override
                            public Long apply(final String name, final CommittedCommand entry) {
                                final long isRepeated = last.getByte(2) == name.charAt(0) ? 1 : 0;
                                last = entry.buffer();
                                counts.put("last", (long) name.charAt(0));
                                return isRepeated;
                            }

                            @Override
                            public void load(final byte[] state) {
                                super.load(state);
                                last = new UnsafeBuffer(
                                        new byte[] {0, 0, query("last").byteValue()});
                            }
                        })
                        .commands(random -> random.nextBoolean() ? "a" : "b")))
                .startsWith(KEPT + "buffer of a command\n");
    }

    /** As in https://github.com/camunda/camunda/issues/25504: the values are copies, but the keys wrap the command. */
    @Thorough
    @Test
    void shouldNameAMapWhoseKeysWrapCommands() {
        assertThat(reportAbout(() -> new Highest() {
                    private final Map<DirectBuffer, Long> versions = new HashMap<>();

                    @Override
                    public void apply(final CommittedCommand command, final ResponseWriter response) {
                        answer(response, versions.merge(new UnsafeBuffer(command.buffer(), 0, 1), 1L, Long::sum));
                    }

                    @Override
                    public StateSnapshot beginSnapshot() {
                        final UnsafeBuffer all = new UnsafeBuffer(new byte[256 * Long.BYTES]);
                        versions.forEach((id, version) -> all.putLong((id.getByte(0) & 255) * Long.BYTES, version));
                        return StateSnapshot.copyOf(sink -> sink.write(all, 0, all.capacity()));
                    }

                    @Override
                    public void loadSnapshot(final SnapshotSource source) {
                        versions.clear();
                        for (int id = 0; id < 256; id++) {
                            super.loadSnapshot(source);
                            versions.put(new UnsafeBuffer(new byte[] {(byte) id}), best.getLong(0));
                        }
                    }
                }))
                .startsWith(KEPT + "buffer of a command\n");
    }

    @Test
    void shouldNameAKeptCommandOfATypedServiceThatHidesTheError() {
        assertThat(reportAbout(Simulated.cluster(() -> new Counters() {
                            private CommittedCommand last;

                            @Override
                            public Long apply(final String name, final CommittedCommand entry) {
                                try {
                                    counts.put("previous", last.index());
                                } catch (final RuntimeException | AssertionError e) {
                                    counts.put("previous", 0L);
                                }
                                last = entry;
                                return 0L;
                            }
                        })
                        .commands(random -> "a")))
                .startsWith(KEPT + "CommittedCommand\n");
    }

    @Test
    void shouldNameAQueryThatALateAnswerReads() {
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void query(
                            final DirectBuffer query, final int offset, final int length, final ResponseWriter out) {
                        out.later(Runnable::run, late -> answer(late, query.getLong(offset)));
                    }
                }))
                .startsWith(KEPT + "buffer of a query\n");
    }

    @Thorough
    @Test
    void shouldNameAQueryThatIsKeptAsTheKeyOfACache() {
        assertThat(reportAbout(() -> new Highest() {
                    private final UnsafeBuffer lastQuery = new UnsafeBuffer(bytes(-1));
                    private long lastAnswer;

                    @Override
                    public void query(
                            final DirectBuffer query, final int offset, final int length, final ResponseWriter out) {
                        if (lastQuery.getLong(0) != query.getLong(offset)) {
                            lastQuery.wrap(query, offset, length);
                            lastAnswer = 2 * query.getLong(offset);
                        }
                        answer(out, lastAnswer);
                    }
                }))
                .startsWith(KEPT + "buffer of a query\n");
    }

    @Test
    void shouldNameALateAnswerToTheFirstWriter() {
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void query(
                            final DirectBuffer query, final int offset, final int length, final ResponseWriter out) {
                        out.later(Runnable::run, late -> answer(out, 1));
                    }
                }))
                .startsWith(KEPT + "ResponseWriter\n");
    }

    @Test
    void shouldNameAWriteToAnEarlierAnswer() {
        assertThat(reportAbout(() -> new Highest() {
                    private MutableDirectBuffer first;

                    @Override
                    void answer(final ResponseWriter response, final long number) {
                        first = first == null ? response.buffer() : first;
                        first.putLong(0, number);
                        response.length(Long.BYTES);
                    }
                }))
                .startsWith(KEPT + "buffer of an answer\n");
    }

    @Thorough
    @Test
    void shouldNameAStateThatLivesInAnAnswer() {
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void apply(final CommittedCommand command, final ResponseWriter response) {
                        super.apply(command, response);
                        best.wrap(response.buffer(), 0, Long.BYTES);
                    }
                }))
                .startsWith(KEPT + "buffer of an answer\n");
    }

    @Thorough
    @Test
    void shouldNameAKeptSource() {
        assertThat(reportAbout(() -> new Highest() {
                    private SnapshotSource kept;

                    @Override
                    public void loadSnapshot(final SnapshotSource source) {
                        super.loadSnapshot(source);
                        kept = source;
                    }

                    @Override
                    public void onBatchEnd(final long index) {
                        if (kept != null && kept.remaining() > 0) {
                            super.loadSnapshot(kept);
                        }
                    }
                }))
                .startsWith(KEPT + "SnapshotSource\n");
    }

    @Test
    void shouldNameAKeptSink() {
        assertThat(reportAbout(() -> new Highest() {
                    private SnapshotSink first;

                    @Override
                    public StateSnapshot beginSnapshot() {
                        final StateSnapshot copy = super.beginSnapshot();
                        return new StateSnapshot() {
                            @Override
                            public boolean write(final SnapshotSink sink) throws IOException {
                                first = first == null ? sink : first;
                                return copy.write(first);
                            }

                            @Override
                            public void close() {}
                        };
                    }
                }))
                .startsWith(KEPT + "SnapshotSink\n");
    }

    @Test
    void shouldNameCanTakeWhenItChangesTheState() {
        assertThat(reportAbout(Simulated.cluster(() -> new Counters() {
                            @Override
                            public boolean canTake(
                                    final DirectBuffer command, final int offset, final int length, final long open) {
                                return counts.merge("asked", 1L, Long::sum) > 0;
                            }
                        })
                        .commands(random -> "a")))
                .startsWith("canTake has changed the state: a, index=");
    }

    @Test
    void shouldNamePaddingInTheAnswerToACommand() {
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void apply(final CommittedCommand command, final ResponseWriter response) {
                        response.buffer().putShort(0, (short) 1);
                        response.buffer().putByte(3, (byte) 1);
                        response.length(4);
                    }
                }))
                .startsWith(UNWRITTEN)
                .contains("setMemory");
    }

    @Thorough
    @Test
    void shouldNameAnUnwrittenBitInALongLateAnswer() {
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void query(
                            final DirectBuffer query, final int offset, final int length, final ResponseWriter out) {
                        out.later(Runnable::run, late -> {
                            late.buffer().setMemory(0, 999, (byte) 0);
                            late.buffer().putByte(999, (byte) (late.buffer().getByte(999) | 0x7F));
                            late.length(1000);
                        });
                    }
                }))
                .startsWith(UNWRITTEN);
    }

    @Test
    void shouldPassEveryByteValueAndAFlyweightThatIsWrappedAgain() {
        assertThat(reportAbout(() -> new Highest() {
                    private final UnsafeBuffer flyweight = new UnsafeBuffer();

                    @Override
                    void answer(final ResponseWriter response, final long number) {
                        flyweight.wrap(response.buffer());
                        flyweight.setMemory(0, 2000, (byte) number);
                        response.length((int) (number % 1500));
                    }

                    @Override
                    public void apply(final CommittedCommand command, final ResponseWriter response) {
                        flyweight.wrap(command.buffer(), command.offset(), command.length());
                        answer(response, flyweight.getLong(0));
                    }
                }))
                .isEqualTo("passed");
    }

    @Test
    void shouldPassAQueryWithARandomAnswer() {
        final Random random = new Random(1);
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void query(
                            final DirectBuffer query, final int offset, final int length, final ResponseWriter out) {
                        answer(out, random.nextInt(2));
                    }
                }))
                .isEqualTo("passed");
    }

    @Test
    void shouldBlameNoBufferForARandomResult() {
        final Random random = new Random(1);
        assertThat(reportAbout(() -> new Highest() {
                    @Override
                    public void apply(final CommittedCommand command, final ResponseWriter response) {
                        answer(response, random.nextInt(2));
                    }
                }))
                .startsWith("replicas differ after this command");
    }

    @Test
    void shouldBlameNoBufferWhenARunFailsByChance() {
        final AssertionError problem = new AssertionError("replicas differ");
        final Random random = new Random(1);

        for (int search = 0; search < 100; search++) {
            assertThat(MisuseSearch.explain(problem, provoked -> random.nextBoolean() ? problem : null))
                    .isSameAs(problem);
        }
    }

    @Test
    void shouldNameOneOfTwoMisuses() {
        final AssertionError problem = new AssertionError("replicas differ");
        final AtomicInteger runs = new AtomicInteger();

        final AssertionError named = MisuseSearch.explain(problem, provoked -> {
            runs.incrementAndGet();
            return provoked.contains(Misuse.KEPT_COMMAND) || provoked.contains(Misuse.KEPT_QUERY) ? problem : null;
        });

        assertThat(named).hasMessageStartingWith(KEPT + "buffer of a query");
        assertThat(runs).hasValueLessThan(20);
    }

    @Thorough
    @Test
    void shouldNameTheCommandThatThePartOfASplitReadsOnHosts() {
        assertThat(reportAbout(Simulated.groups(groupId -> new Halves(true), new HalfKeys())))
                .startsWith(KEPT + "buffer of a command\n")
                .contains("first effect: group ");
        assertThat(reportAbout(Simulated.groups(groupId -> new Halves(false), new HalfKeys())
                        .runs(1)))
                .isEqualTo("passed");
    }

    /** A request is a key from 0 to 3, and for a split the id of the child. A negative answer names a group. */
    private static final class HalfKeys implements Sharding<Integer, byte[], byte[], byte[]> {
        @Override
        public Codecs<byte[], byte[], byte[]> codecs() {
            return new Codecs<>(Codec.BYTES, Codec.BYTES, Codec.BYTES);
        }

        @Override
        public List<Integer> keys() {
            return List.of(0, 1, 2, 3);
        }

        @Override
        public byte[] command(final Integer key, final Random random) {
            return read(key);
        }

        @Override
        public byte[] read(final Integer key) {
            return split(key, 0);
        }

        @Override
        public byte[] split(final Integer key, final int childId) {
            return new byte[] {key.byteValue(), (byte) childId};
        }

        @Override
        public int movedTo(final byte[] result) {
            return result[0] < 0 ? -result[0] : HERE;
        }
    }

    /** Has one byte for each key: a count, or the negative id of a child. A split hands over one key. */
    private static final class Halves extends Highest {
        private final boolean keepsBuffer;

        Halves(final boolean keepsBuffer) {
            this.keepsBuffer = keepsBuffer;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final DirectBuffer bytes = command.buffer();
            final int key = bytes.getByte(0);
            final byte count = best.getByte(key);
            if (count >= 0 && bytes.getByte(1) > 0) {
                final DirectBuffer kept = keepsBuffer ? bytes : new UnsafeBuffer(new byte[] {(byte) key});
                command.split(bytes.getByte(1), new StateSnapshot() {
                    @Override
                    public boolean write(final SnapshotSink sink) throws IOException {
                        final UnsafeBuffer part = new UnsafeBuffer(new byte[Long.BYTES]);
                        part.putByte(kept.getByte(0) & 7, count);
                        sink.write(part, 0, Long.BYTES);
                        return false;
                    }

                    @Override
                    public void close() {}
                });
                best.putByte(key, (byte) -bytes.getByte(1));
            } else if (count >= 0) {
                best.putByte(key, (byte) (count % 100 + 1));
            }
            query(bytes, 0, 1, response);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter out) {
            out.buffer().putByte(0, best.getByte(query.getByte(offset)));
            out.length(1);
        }
    }
}
