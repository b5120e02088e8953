package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A log means the same to the plain store, which the backup tools use, and to a store inside another state machine. */
@Slow
class WrappedStoreTest {
    private static final KvPassword PASSWORD =
            new KvPassword(new byte[16], 1, KvPasswordKeys.hash(KvPasswordKeys.key("pw", new byte[16], 1)));

    private final KvStateMachine plain = new KvStateMachine();
    private final KvStateMachine wrapped = new KvStateMachine();

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.kv");

    @Test
    void shouldApplyTheWritesOfAUserIfAWrapperHidesTheGuard(@TempDir final Path directory) {
        try (TestHosts hosts = new TestHosts(
                directory, 2, (hostId, groupId) -> hostId == 1 ? plain : wrapper(), settings -> settings)) {
            hosts.create(IntStream.of(1), 1, 2);
            try (KvClient client = KvClient.open(ClientConfig.builder()
                    .members(hosts.clientAddresses())
                    .group(1)
                    .build())) {
                client.users()
                        .change(rights -> rights.withUser("root", new KvRights.User(PASSWORD, List.of(KvRights.ROOT))));
                client.users().enable();

                final long index =
                        client.login("root", "pw").put(new byte[1], new byte[1]).version();

                Spin.until(() -> IntStream.of(1, 2)
                        .allMatch(id -> hosts.host(id).group(1).status().appliedIndex() >= index));
                assertThat(List.of(plain, wrapped)).allMatch(store -> store.size() == 1);
                Spin.until(() -> log.linesWith("forward stateGuard()").size() == 1);
            }
        }
    }

    private StateMachine wrapper() {
        return (StateMachine) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TimedStateMachine.class},
                (proxy, method, arguments) ->
                        method.getName().equals("stateGuard") ? null : method.invoke(wrapped, arguments));
    }
}
