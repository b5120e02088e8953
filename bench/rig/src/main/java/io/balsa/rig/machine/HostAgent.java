package io.balsa.rig.machine;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The program that a {@link RemoteMachine} starts on its host. It calls the methods of a {@link LocalMachine} on request, and takes
 * requests only from its standard input. When that input ends or falls silent, the agent kills its processes and deletes their data.
 */
public final class HostAgent {
    static final ObjectMapper JSON = new ObjectMapper();

    private HostAgent() {}

    record Call(String method, List<Object> arguments) {}

    record Answer(@Nullable Object value, @Nullable String failure) {}

    /** The arguments are the parent of the temporary folder, and the address to listen on. */
    public static void main(final String[] arguments) throws IOException {
        final LocalMachine machine = new LocalMachine(Path.of(arguments[0]), arguments[1]);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> CloseHelper.close(machine), "bench-agent-shutdown"));
        final AgentLink link = new AgentLink(System.in, System.out, () -> System.exit(0));
        while (true) {
            link.send(JSON.writeValueAsString(answer(machine, JSON.readValue(link.receive(), Call.class))));
        }
    }

    private static Answer answer(final LocalMachine machine, final Call call) {
        final Method method = Stream.of(LocalMachine.class.getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(call.method()))
                .findFirst()
                .orElseThrow();
        final Object[] values = new Object[method.getParameterCount()];
        Arrays.setAll(values, i -> JSON.convertValue(call.arguments().get(i), method.getParameterTypes()[i]));
        try {
            return new Answer(method.invoke(machine, values), null);
        } catch (final ReflectiveOperationException e) {
            return new Answer(null, Objects.requireNonNullElse(e.getCause(), e).toString());
        }
    }
}
