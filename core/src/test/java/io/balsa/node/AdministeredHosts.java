package io.balsa.node;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;

/** Base of the tests that administer their hosts with the default settings of a client. */
abstract class AdministeredHosts extends CountingHosts {
    ClientConfig config() {
        return ClientConfig.of(hosts.clientAddresses());
    }

    HostAdmin admin() {
        return HostAdmin.of(config());
    }
}
