package io.balsa.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberLookupTest {
    private static final List<InetSocketAddress> ANSWER = List.of(new InetSocketAddress("127.0.0.1", 1));

    private final CompletableFuture<List<InetSocketAddress>> nameServer = new CompletableFuture<>();
    private final CountDownLatch done = new CountDownLatch(1);
    private final MemberLookup lookup = new MemberLookup(member -> nameServer.join(), done::countDown);

    @Test
    void shouldNotWaitWhenTheNameServerDoesNotAnswer() throws Exception {
        final MemberAddress member = MemberAddress.parse("alpha:1");

        assertThat(lookup.find(member)).isNull();
        assertThat(lookup.find(member)).isNull();

        nameServer.complete(ANSWER);
        done.await();
        assertThat(lookup.find(member)).isEqualTo(ANSWER);
    }

    /** Java remembers the address of a name for 30 seconds. It does not know that another spelling is the same name. */
    @Test
    void shouldAskForAnotherSpellingWhenAConnectionHasFailed() {
        final MemberAddress member = MemberAddress.parse("node-1.alpha:1");
        final List<String> asked = new ArrayList<>();
        final MemberLookup spelling = new MemberLookup(
                address -> {
                    asked.add(address.host());
                    return address.equals(member) ? ANSWER : List.of(InetSocketAddress.createUnresolved("unknown", 1));
                },
                done::countDown,
                Runnable::run);

        spelling.find(member);
        spelling.onFailed(member, 5_000_000_000L);
        final List<InetSocketAddress> found = spelling.find(member);
        spelling.find(member);

        assertThat(asked).containsExactly("node-1.alpha", "NoDe-1.alpha", "node-1.alpha", "node-1.alpha");
        assertThat(found).isEqualTo(ANSWER);
    }

    /** Some applications tell Java to remember names forever. */
    @Test
    void shouldLimitTheNumberOfSpellingsWhenAMemberIsDownForLong() {
        final MemberAddress member = MemberAddress.parse("balsa-0.balsa.default:1");
        final Set<String> asked = new HashSet<>();
        final MemberLookup spelling = new MemberLookup(
                address -> {
                    asked.add(address.host());
                    return ANSWER;
                },
                done::countDown,
                Runnable::run);

        for (long second = 0; second < 3 * MemberLookup.MAX_SPELLINGS; second++) {
            spelling.onFailed(member, second * 1_000_000_000L);
            spelling.find(member);
        }

        assertThat(asked).hasSizeBetween(2, MemberLookup.MAX_SPELLINGS);
    }

    @Test
    void shouldReturnAnUnresolvedAddressWhenTheLookupFails() {
        final MemberLookup failing = new MemberLookup(
                address -> {
                    throw new OutOfMemoryError("planted");
                },
                done::countDown,
                work -> assertThatThrownBy(work::run).isInstanceOf(OutOfMemoryError.class));

        final List<InetSocketAddress> found = failing.find(MemberAddress.parse("alpha:1"));

        assertThat(found).isEqualTo(List.of(InetSocketAddress.createUnresolved("alpha", 1)));
        assertThat(done.getCount()).isZero();
    }

    @Test
    void shouldRepeatTheLookupWhenThereWasNoThreadForIt() {
        final MemberAddress member = MemberAddress.parse("alpha:1");
        final Deque<Executor> threads = new ArrayDeque<>(List.of(
                work -> {
                    throw new OutOfMemoryError("planted");
                },
                Runnable::run));
        final MemberLookup tried = new MemberLookup(
                address -> ANSWER, done::countDown, work -> threads.remove().execute(work));

        final List<InetSocketAddress> first = tried.find(member);

        assertThat(first).isEqualTo(List.of(InetSocketAddress.createUnresolved("alpha", 1)));
        assertThat(tried.find(member)).isEqualTo(ANSWER);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:1, true",
        "10.0.0.255:1, true",
        "[::1]:1, true",
        "[fe80::1]:1, true",
        "0.0.0.0:1, true",
        "::1:1, true",
        "fe80::1%lo:1, true",
        "2001:db8::7:1, true",
        "10.0.0.256:1, false",
        "10.0.0.300:1, false",
        "1.2.3.4.5:1, false",
        "1.2.3.4.:1, false",
        "10.0.0.x:1, false",
        "host:x:1, false",
        "10.0.1:1, false",
        "alpha:1, false",
        "1.example:1, false"
    })
    void shouldDistinguishNumericAddressesFromNames(final String address, final boolean isNumeric) {
        final String host = address.substring(0, address.lastIndexOf(':'));

        assertThat(new MemberAddress(host, 1).isNumeric()).isEqualTo(isNumeric);
    }
}
