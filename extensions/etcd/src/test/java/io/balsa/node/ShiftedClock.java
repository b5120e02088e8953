package io.balsa.node;

import io.balsa.statemachine.StateMachine;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicLong;

/** A wall clock that a test can move, for real nodes. */
public final class ShiftedClock {
    private final AtomicLong shiftMs = new AtomicLong();

    /** Sets the difference from the machine's clock. */
    public void shift(final long ms) {
        shiftMs.set(ms);
    }

    public RaftNode launch(final NodeConfig config, final StateMachine stateMachine) {
        final Environment real = MachineEnvironment.open(config, stateMachine);
        final Environment shifted = (Environment) Proxy.newProxyInstance(
                Environment.class.getClassLoader(),
                new Class<?>[] {Environment.class},
                (proxy, method, arguments) -> method.getName().equals("timeMs")
                        ? (Object) (real.timeMs() + shiftMs.get())
                        : method.invoke(real, arguments));
        return RaftNode.launch(shifted, config, stateMachine, FatalErrorPolicy.log());
    }
}
