package io.balsa.bench.peers.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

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

    @ParameterizedTest
    @CsvSource({"2, false", "4, true", "6, true", "8, false"})
    void shouldExpectTheTransfersOfOtherProcesses(final long bookings, final boolean isRight) {
        final Bank bank = new Bank();
        final PeerClient client = afterOneTransfer(bank, sum -> sum.plus(new Account(0, bookings)), true);

        bank.count(2, 1);

        assertThat(catchThrowable(client::check) == null).isEqualTo(isRight);
    }

    private static PeerClient afterOneTransfer(final UnaryOperator<Account> effect, final boolean isAnswered) {
        return afterOneTransfer(new Bank(), effect, isAnswered);
    }

    private static PeerClient afterOneTransfer(
            final Bank bank, final UnaryOperator<Account> effect, final boolean isAnswered) {
        final PeerClient client = bank.client(LOAD, new Bank.Accounts() {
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
