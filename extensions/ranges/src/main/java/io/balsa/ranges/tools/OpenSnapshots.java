package io.balsa.ranges.tools;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.ranges.client.ConnectedGroups;
import io.balsa.ranges.client.RegisterClient;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Pin;
import java.util.List;

/** Lists and ends the snapshots of all clients. */
final class OpenSnapshots implements AutoCloseable {
    private final ConnectedGroups groups;
    private final StoreClient client;
    private final RegisterClient register;

    OpenSnapshots(final ClientConfig config) {
        groups = new ConnectedGroups(config);
        client = new StoreClient(groups, groups::mayBlock);
        register = new RegisterClient(groups);
    }

    /** Returns the oldest first. The list is empty until all hosts of the register run this release. */
    List<Pin> list() {
        client.await(register::version);
        return register.storeId() == Format.NO_STORE ? List.of() : client.await(() -> register.pins(List.of()));
    }

    void end(final String name) {
        client.await(register::checkAdministrator);
        final Pin pin = list().stream()
                .filter(open -> open.id().toString().equalsIgnoreCase(name.strip()))
                .findFirst()
                .orElseThrow(() -> new ClientException(
                        "no such snapshot is open: snapshot=" + name + "; 'ranges status' lists the open ones"));
        client.await(() -> register.unpin(pin.id()));
    }

    @Override
    public void close() {
        groups.close();
    }
}
