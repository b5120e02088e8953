package io.balsa.bench.peers.trial;

import io.balsa.rig.machine.SshSettings;
import java.util.List;

/**
 * The machines of the nodes.
 *
 * @param names destinations of ssh, which take the nodes in turn; empty for this machine
 * @param ssh how to use them
 */
public record Hosts(List<String> names, SshSettings ssh) {
    /** This machine. */
    public static final Hosts NONE = new Hosts(List.of(), new SshSettings("", "", ""));
}
