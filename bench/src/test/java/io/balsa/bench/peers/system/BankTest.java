package io.balsa.bench.peers.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BankTest {
    private static final StoreLoad LOAD = new StoreLoad(StoreLoad.Kind.TRANSFER, 10, 2);

    @Test
    void shouldAcceptTransfersThatAreBookedOnce() {
        assertThatCode(afterOneTransfer(sum -> sum.book(-1).book(1), true)::check)
                .doesNotThrowAnyException();
    }

    @Test
    void shouldAcceptBothOutcomesOfAnUnansweredTransfer() {
        assertThatCode(afterOneTransfer(sum -> sum.book(-1).book(1), false)::check)
                .doesNotThrowAnyException();
        assertThatCode(afterOneTransfer(sum -> sum, false)::check).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "0, 0", "0, 4"})
    void shouldFindMoneyThatAppearsAndTransfersThatAreLostOrRepeated(final long balance, final long bookings) {
        assertThatIllegalStateException()
                .isThrownBy(afterOneTransfer(sum -> sum.plus(new Account(balance, bookings)), true)::check)
                .withMessageStartingWith("the accounts are wrong");
    }

    private static PeerClient afterOneTransfer(final UnaryOperator<Account> effect, final boolean isAnswered) {
        final PeerClient client = new Bank().client(LOAD, new Bank.Accounts() {
            private Account sum = new Account(LOAD.keys() * Account.OPENING.balance(), 0);

            @Override
            public CompletableFuture<?> transfer(final int from, final int to, final long amount) {
                assertThat(new int[] {from, to}).containsExactlyInAnyOrder(0, 1);
                sum = effect.apply(sum);
                return isAnswered ? CompletableFuture.completedFuture(true) : new CompletableFuture<>();
            }

            @Override
            public Account sum() {
                return sum;
            }

            @Override
            public void close() {}
        });
        client.offer(0);
        return client;
    }
}
