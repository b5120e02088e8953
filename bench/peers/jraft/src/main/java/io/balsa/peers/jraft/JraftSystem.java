package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The adapter for SOFAJRaft. */
public final class JraftSystem implements PeerSystem {

    private static final int PORT = 0;
    private static final Pattern JAR = Pattern.compile("jraft-core-([^/]+)\\.jar");

    /** Called by the service loader. */
    public JraftSystem() {}

    static String group(final int number) {
        return "balsa-peers-" + number;
    }

    /** Returns the group of a request. With several groups, each request starts with its tag. */
    static int groupOf(final byte[] request, final int groupCount) {
        return groupCount == 1 ? 0 : (int) (ByteBuffer.wrap(request).getLong() % groupCount);
    }

    static Configuration members(final PeerSetup setup) {
        return new Configuration(IntStream.range(0, setup.nodes())
                .mapToObj(node -> member(setup, node))
                .toList());
    }

    static PeerId member(final PeerSetup setup, final int node) {
        return new PeerId(setup.host(node), setup.linkPort(node, PORT));
    }

    /** Returns the address on which a node listens. Commands go there, so that no relay delays them. */
    static Endpoint listener(final PeerSetup setup, final int node) {
        return new Endpoint(setup.host(node), setup.port(node, PORT));
    }

    @Override
    public String name() {
        return "jraft";
    }

    /** Returns the name and the version. The version is taken from the jar's name, because the manifest does not contain it. */
    @Override
    public String title() {
        final Matcher jar = JAR.matcher(
                Node.class.getProtectionDomain().getCodeSource().getLocation().getPath());
        return jar.find() ? "SOFAJRaft " + jar.group(1) : "SOFAJRaft";
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return setup.java(JraftNode.class, node);
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return new JraftClient(setup, new CountingMachine.Commands(commandBytes));
    }
}
