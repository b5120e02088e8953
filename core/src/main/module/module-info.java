/**
 * Balsa, a Raft library. Applications use the classes that the Javadoc describes. The module exports the packages of these classes.
 * Other classes are internal, and may change in any release.
 *
 * <p>The JVM needs the flag {@code --add-opens java.base/jdk.internal.misc=org.agrona}.
 */
// Agrona is an automatic module: it has no module-info, but its manifest sets the module name. The gateway is built after this module.
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic", "module"})
module io.balsa.core {
    requires transitive io.balsa.consensus;
    requires transitive org.agrona;
    requires java.management;
    requires jdk.management;
    requires jdk.unsupported;
    requires static org.jspecify;
    requires static java.logging;
    requires static jdk.jfr;

    // Only the command-line tools use the next two modules, so an application does not need them.
    requires static info.picocli;
    requires static com.fasterxml.jackson.databind;
    opens io.balsa.tools to info.picocli;
    opens io.balsa.tools.data to info.picocli;
    opens io.balsa.tools.hosts to info.picocli;
    opens io.balsa.tools.setup to info.picocli;
    opens io.balsa.kv.tools to info.picocli;
    opens io.balsa.kv.tools.cluster to info.picocli;
    opens io.balsa.kv.tools.keys to info.picocli;
    opens io.balsa.kv.tools.server to info.picocli;

    // A service, its nodes and its clients
    exports io.balsa.statemachine;
    exports io.balsa.typed;
    exports io.balsa.snapshot;
    exports io.balsa.node;
    exports io.balsa.client;
    exports io.balsa.tls;
    exports io.balsa.monitoring;
    exports io.balsa.backup;

    // The key-value store
    exports io.balsa.kv;
    exports io.balsa.kv.history;
    uses io.balsa.kv.EtcdFormats;
    uses io.balsa.kv.KvGateway;

    // Internal packages that the gateway for etcd needs
    exports io.balsa.access to io.balsa.etcd;
    exports io.balsa.codec to io.balsa.etcd;
    exports io.balsa.kv.machine to io.balsa.etcd;
    exports io.balsa.kv.protocol to io.balsa.etcd;
    exports io.balsa.kv.store to io.balsa.etcd;
    exports io.balsa.network to io.balsa.etcd;

    // What all command lines share
    exports io.balsa.tools to io.balsa.etcd, io.balsa.ranges;
    exports io.balsa.tools.setup to io.balsa.ranges;

    // These packages contain a few types that the API uses for node settings, node status and backups.
    exports io.balsa.disk;
    exports io.balsa.log;
    exports io.balsa.codec.sbe.client;
}
