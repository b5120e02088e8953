package io.balsa.faults.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.simulation.SimViolation;
import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class EtcdSubjectTest {
    @Test
    void shouldTakeAClosedConnectionForAMissingAnswer() {
        assertThat(failWith(Status.UNKNOWN.withCause(new ClosedChannelException())))
                .isNotEmpty();
    }

    @Test
    void shouldFailWhenAServerAnswersWithAnUnknownError() {
        assertThatThrownBy(() -> failWith(Status.UNKNOWN.withDescription("channel closed")))
                .isInstanceOf(SimViolation.class);
    }

    private static String failWith(final Status status) {
        return EtcdSubject.attempt(() -> {
            throw status.asRuntimeException();
        });
    }
}
