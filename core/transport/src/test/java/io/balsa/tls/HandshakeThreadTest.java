package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class HandshakeThreadTest {
    @Test
    void shouldDoTheNewestStepFirst() throws InterruptedException {
        final CountDownLatch hasBegun = new CountDownLatch(1);
        final CountDownLatch mayContinue = new CountDownLatch(1);
        final CountDownLatch isDone = new CountDownLatch(3);
        final List<Integer> order = new CopyOnWriteArrayList<>();
        HandshakeThread.run(() -> {
            hasBegun.countDown();
            awaitUninterruptibly(mayContinue);
        });
        hasBegun.await();

        for (int i = 1; i <= 3; i++) {
            final int number = i;
            HandshakeThread.run(() -> {
                order.add(number);
                isDone.countDown();
            });
        }
        mayContinue.countDown();
        isDone.await();

        assertThat(order).containsExactly(3, 2, 1);
    }

    private static void awaitUninterruptibly(final CountDownLatch latch) {
        try {
            latch.await();
        } catch (final InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
