package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.SmallNode;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Test;

class FailedStartTest {
    private final List<String> closed = new ArrayList<>();
    private final NodeConfig.Builder config = SmallNode.config()
            .clusterId(42)
            .nodeId(1)
            .members(new Member(1, "127.0.0.1", 1, 2))
            .dataDirectory(Path.of("not-created"));
    private final StateMachine machine = new StateMachine() {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            throw new AssertionError("the node has not started");
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            throw new AssertionError("the node has not started");
        }

        @Override
        public void close() {
            closed.add("state machine");
        }
    };

    /** For example, there is too little memory for the stage times. */
    @Test
    void shouldCloseEnvironmentAndStateMachineWhenTheFirstStepFails() {
        final Environment environment = new MachineEnvironment() {
            @Override
            public NanoClock clock() {
                throw new OutOfMemoryError("planted");
            }

            @Override
            public void close() {
                super.close();
                closed.add("environment");
            }
        };
        assertThatThrownBy(() -> RaftNode.launch(environment, config.build(), machine, FatalErrorPolicy.log()))
                .hasMessage("planted");

        assertThat(closed).containsExactly("environment", "state machine");
    }

    @Test
    void shouldCloseTheStateMachineWhenTheCertificateIsMissing() {
        final Path missing = Path.of("missing.pem");
        config.tls(TlsConfig.ofFiles(TlsMode.REQUIRED, missing, missing, missing));

        assertThatThrownBy(() -> RaftNode.launch(config.build(), machine)).hasMessageContaining("missing.pem");

        assertThat(closed).containsExactly("state machine");
    }
}
