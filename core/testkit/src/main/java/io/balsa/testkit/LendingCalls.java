package io.balsa.testkit;

import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Makes those calls to a state machine that lend it memory, and provokes some kinds of {@link Misuse}. */
final class LendingCalls {
    private final StateMachine machine;
    private final LentBytes queries;
    private final LentResponses responses;
    final LentBytes commands;
    final LentBytes records;

    LendingCalls(
            final StateMachine machine,
            final Set<Misuse> provoked,
            final int nodeId,
            final Replicas<?, ?, ?> replicas) {
        this.machine = machine;
        // Each bit is set on one of the nodes that provoke.
        final byte garbage = (byte) (nodeId % 4 == 1 ? 0xA5 : 0x5A);
        final boolean isMoving = nodeId == 3;
        commands = new LentBytes(provoked.contains(Misuse.KEPT_COMMAND), isMoving, garbage);
        queries = new LentBytes(provoked.contains(Misuse.KEPT_QUERY), isMoving, garbage);
        records = new LentBytes(provoked.contains(Misuse.KEPT_RECORD), isMoving, garbage);
        responses = new LentResponses(provoked, garbage, replicas);
    }

    /** Returns the answer, or throws what the state machine throws. */
    byte[] apply(final ServiceCommand command, final byte[] bytes) {
        try (command;
                LentResponses.Writer response = responses.open(false)) {
            command.wrap(commands.lend(bytes));
            machine.apply(command, response);
            return response.toArray();
        } finally {
            commands.takeBack();
        }
    }

    /** Returns the answer, or throws what the state machine throws. A late answer runs when the query has lost all that it had borrowed. */
    byte[] query(final byte[] bytes) {
        final Consumer<ResponseWriter> lateAnswer;
        try (LentResponses.Writer response = responses.open(true)) {
            machine.query(queries.lend(bytes), 0, bytes.length, response);
            lateAnswer = response.lateAnswer();
            if (lateAnswer == null) {
                return response.toArray();
            }
        } finally {
            queries.takeBack();
        }
        try (LentResponses.Writer response = responses.open(false)) {
            lateAnswer.accept(response);
            return response.toArray();
        }
    }

    /** Asks a state machine whether it can take a command. The simulated leader does not obey the answer. */
    void canTake(final StateMachine service, final byte[] bytes) {
        final DirectBuffer command = commands.lend(bytes);
        try {
            service.canTake(command, 0, bytes.length, 0);
        } catch (final Exception e) {
            // Not a failure of the run: a real leader would reject the command.
        } finally {
            commands.takeBack();
        }
    }
}
