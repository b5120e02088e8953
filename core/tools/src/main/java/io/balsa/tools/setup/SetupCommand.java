package io.balsa.tools.setup;

import io.balsa.disk.PathText;
import io.balsa.node.Member;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterLock;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command of {@code balsa setup}. It checks all arguments before it writes a file. */
@Command(
        name = "setup",
        sortOptions = false,
        description =
                "Write the certificates and the settings of a cluster on several machines: one folder for each"
                        + " machine and each user. Run it again for further ones. It never changes a folder that it has written.",
        footer = {
            "",
            "  balsa setup --admin anna 10.0.0.1 10.0.0.2 10.0.0.3",
            "  balsa setup --user shop",
            "  balsa setup 10.0.0.4",
            "",
            "To renew a certificate, move its folder away, and name its machine or user again."
        })
public final class SetupCommand implements Runnable {
    private final PrintStream out;
    private final Store checkedStore;
    private final Consumer<Properties> serverCheck;

    @Parameters(
            paramLabel = "MACHINE",
            split = ",",
            hideParamSyntax = true,
            description = "The name or IP address of each machine. The full form is ID=HOST:PEER_PORT:CLIENT_PORT."
                    + " Default ports: 7400 and 7401, or 7600 and 7601 with --ranges.")
    private List<String> addresses = new ArrayList<>();

    @Option(
            names = "--admin",
            paramLabel = "NAME",
            split = ",",
            description = "A user who may administer the cluster. The first run needs at least one.")
    private List<String> administrators = new ArrayList<>();

    @Option(names = "--user", paramLabel = "NAME", split = ",", description = "A further user, such as an application.")
    private List<String> users = new ArrayList<>();

    @Option(names = "--ranges", description = "In the first run: the machines are hosts of the range store.")
    private boolean isRanges;

    @Option(
            names = "--cluster-id",
            paramLabel = "ID",
            description = "In the first run: the id of a cluster that has data already. Default: a random id.")
    private @Nullable Long clusterId;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Any other setting of the named machines; repeat the option for more. Later machines also"
                    + " get the settings of the first run.")
    private Map<String, String> further = new LinkedHashMap<>();

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "How long the new certificates are valid; default: ${DEFAULT-VALUE}.")
    private int days = 1825;

    @Option(names = "--dir", paramLabel = "DIR", description = "Folder for all files; default: ${DEFAULT-VALUE}.")
    private Path path = Path.of("balsa-setup");

    /**
     * Creates the command for a jar that has the server of one store.
     *
     * @param out gets a line for each folder, and the next steps
     * @param serverCheck throws an IllegalArgumentException if a server of that store would reject the settings
     */
    public SetupCommand(final PrintStream out, final Store checkedStore, final Consumer<Properties> serverCheck) {
        this.out = out;
        this.checkedStore = checkedStore;
        this.serverCheck = serverCheck;
    }

    @Override
    public void run() {
        if (days < 1 || days > SetupFolder.AUTHORITY_DAYS) {
            throw new IllegalArgumentException("out of range: --days=" + days + "; use 1 to "
                    + SetupFolder.AUTHORITY_DAYS + ", which is the life of the authority");
        }
        userNames().forEach(SetupPlan::checkUser);
        final SetupFolder folder = new SetupFolder(path);
        // The lock creates the folder, so a mistake must show before it. Another run may change the plan until then.
        decide(folder);
        final ClusterLock lock = ClusterLock.take(path);
        try (lock) {
            write(folder, decide(folder));
        } catch (final IOException e) {
            throw new ClusterException(
                    "the folder cannot be written: dir=" + path + ", cause=" + e
                            + "; remove the cause, and repeat the command",
                    e);
        }
    }

    private List<String> userNames() {
        return Stream.concat(administrators.stream(), users.stream()).distinct().toList();
    }

    /** Returns the plan that includes the named machines. */
    private SetupPlan decide(final SetupFolder folder) {
        final Optional<SetupPlan> stored = folder.plan();
        stored.ifPresent(plan -> requireSameCluster(folder, plan));
        final SetupPlan before = stored.orElseGet(() -> firstPlan(folder));
        final List<Member> named = before.resolve(addresses);
        for (final Member machine : named) {
            final Properties settings = new Properties();
            settings.putAll(before.settingsOf(machine, further));
            if (before.store() == checkedStore) {
                serverCheck.accept(settings);
            }
            if (SetupFolder.isWritten(folder.of(machine))
                    && !machine.equals(before.machines().get(machine.nodeId()))) {
                throw new IllegalArgumentException("this id belongs to another address: folder=" + folder.of(machine)
                        + "; omit the id for a new machine, or move the folder away if the node has moved");
            }
        }
        return before.with(named);
    }

    private SetupPlan firstPlan(final SetupFolder folder) {
        if (addresses.isEmpty() || administrators.isEmpty()) {
            throw new IllegalArgumentException("a new cluster needs machines and an administrator: dir=" + path
                    + "; write: setup --admin NAME MACHINE..., or name the folder of an earlier run with --dir");
        }
        final SetupPlan plan = SetupPlan.first(
                isRanges ? Store.RANGES : Store.KEY_VALUE,
                Objects.requireNonNullElseGet(clusterId, () -> new SecureRandom().nextLong(1, 1L << 53)),
                addresses,
                administrators,
                further);
        Stream.concat(
                        plan.firstMembers().stream().map(folder::of),
                        userNames().stream().map(folder::ofUser))
                .filter(SetupFolder::isWritten)
                .findFirst()
                .ifPresent(foreign -> {
                    throw new IllegalArgumentException(
                            "this folder has files of another cluster: found=" + foreign + "; use another --dir");
                });
        return plan;
    }

    /** A command for a new cluster must not add its machines to the cluster of an earlier run. A repeated command is fine. */
    private void requireSameCluster(final SetupFolder folder, final SetupPlan plan) {
        if (addresses.isEmpty() && userNames().isEmpty()) {
            throw new IllegalArgumentException("nothing to write; name a machine, or a user with --user");
        }
        if ((isRanges && plan.store() != Store.RANGES)
                || (clusterId != null && clusterId != plan.clusterId())
                || (!administrators.isEmpty()
                        && !addresses.isEmpty()
                        && !plan.resolve(addresses).equals(plan.firstMembers()))) {
            throw new IllegalArgumentException("this folder belongs to another cluster: file=" + folder.planFile()
                    + "; use another --dir, or omit --admin, --ranges and --cluster-id to add to that cluster");
        }
        final String named = plan.setting(SetupPlan.ADMINISTRATORS);
        if (!List.of(named.split("\\s*,\\s*")).containsAll(administrators)) {
            throw new IllegalArgumentException("the machines have their administrators already: admin.users=" + named
                    + "; write --user, and add the name to admin.users on each machine and in " + folder.planFile());
        }
        if (!further.isEmpty()
                && !plan.shared().entrySet().containsAll(further.entrySet())
                && (addresses.isEmpty()
                        || plan.resolve(addresses).stream().map(folder::of).anyMatch(SetupFolder::isWritten))) {
            throw new IllegalArgumentException("--set applies only to machines whose folder is new: keys="
                    + further.keySet() + "; edit the settings of the other machines");
        }
    }

    private void write(final SetupFolder folder, final SetupPlan plan) throws IOException {
        final boolean isFirstRun = folder.plan().isEmpty();
        folder.store(plan);
        report(folder.authorityFolder(), "cluster " + plan.clusterId() + "; keep it safe, and away from the machines");
        final List<Member> named = plan.resolve(addresses);
        for (final Member machine : named) {
            if (isMissing(folder.of(machine))) {
                folder.writeMachine(plan, machine, plan.settingsOf(machine, further), days);
                report(
                        folder.of(machine),
                        "for " + machine.host()
                                + (SetupPlan.hostName(machine.host()).isPresent()
                                        ? ""
                                        : "; clients of etcd cannot verify this name, because it is no DNS name"));
            }
        }
        for (final String name : userNames()) {
            if (isMissing(folder.ofUser(name))) {
                folder.writeUser(plan, name, days);
                report(folder.ofUser(name), "for " + name);
            }
        }
        adviseOn(folder, plan, named, isFirstRun && clusterId == null);
    }

    private boolean isMissing(final Path target) {
        if (SetupFolder.isWritten(target)) {
            report(target, "exists, and stays as it is");
            return false;
        }
        return true;
    }

    private void report(final Path target, final String text) {
        out.printf("%-" + (path.toString().length() + 16) + "s %s%n", target, text);
    }

    private void adviseOn(
            final SetupFolder folder, final SetupPlan plan, final List<Member> named, final boolean isNewCluster) {
        if (!named.isEmpty()) {
            out.println("\nCopy the package and each machine's folder to that machine, and run there:");
            out.println("  sudo PACKAGE/bin/balsa install "
                    + folder.of(named.getFirst()).getFileName());
        }
        if (!userNames().isEmpty()) {
            out.println("\nTo act as " + userNames().getFirst() + ":");
            final Path file = SetupFolder.userFile(folder.ofUser(userNames().getFirst()));
            out.println("  export BALSA_AT=" + PathText.quoted(file.toAbsolutePath()));
            out.println("  export BALSA_TLS=\"$BALSA_AT\"");
            if (isNewCluster && named.size() == 1) {
                out.println("  balsa cluster init");
            }
            out.println("  balsa " + plan.store().verb + " status");
        }
        // A host of the range store gets its share without a command.
        for (final Member machine : named) {
            if (plan.store() == Store.KEY_VALUE && plan.isLater(machine)) {
                out.println("\nIf node " + machine.nodeId() + " is no member yet, add it as an administrator:");
                out.println("  balsa cluster add " + machine.nodeId() + " --at "
                        + plan.firstMembers().getFirst().clientAddress() + "," + machine.clientAddress());
            }
        }
    }
}
