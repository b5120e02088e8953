package io.balsa.bench;

import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.cluster.ServiceNode;
import io.balsa.bench.load.Workloads;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say what the nodes run and what the clients send. */
final class WorkloadOptions {
    /** Each group has a whole state machine, and the nodes of the profiles have small heaps. */
    private static final int MOST_GROUPS = 1_000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description = "What the clients send: puts, ycsb-a to ycsb-f, or a class that implements Workload."
                    + " Only loads are then measured, no failovers or benchmarks. Default: as in the profile.")
    private @Nullable String workload;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "Number of clients that share the load. Default: the workload decides.")
    private @Nullable Integer clients;

    @Option(
            names = "--service",
            paramLabel = "CLASS",
            description = "The state machine of the nodes. Default: the key-value store.")
    private @Nullable String service;

    @Option(
            names = "--groups",
            paramLabel = "N",
            description =
                    "Run hosts with this many groups, at most " + MOST_GROUPS + ", and send to the groups in turn,"
                            + " through one GroupClient. Only loads are then measured. Default: as in the profile.")
    private @Nullable Integer groups;

    /** Returns whether any of these options has a value. */
    boolean isGiven() {
        return workload != null || clients != null || service != null || groups != null;
    }

    /** Returns the profile with these options. A wrong class is reported now, before any node starts. */
    Profile applyTo(final Profile profile) {
        try {
            BenchSettings settings = profile.settings();
            settings = workload == null ? settings : settings.with(BenchSetting.WORKLOAD, workload);
            settings = clients == null ? settings : settings.with(BenchSetting.WORKLOAD_CLIENTS, clients.toString());
            settings = service == null ? settings : settings.with(BenchSetting.SERVICE, service);
            settings = groups == null ? settings : settings.with(BenchSetting.CLUSTER_GROUPS, groups.toString());
            final boolean hasGroups = settings.integer(BenchSetting.CLUSTER_GROUPS) > 0;
            if (hasGroups) {
                checkGroups(settings);
                // A host does not record the stages of its commands.
                settings = settings.with(BenchSetting.STAGES_EVERY, "0");
            }
            final String machine = settings.text(BenchSetting.SERVICE);
            if (workload != null || !machine.isEmpty() || hasGroups) {
                settings = settings.with(BenchSetting.FAILOVER_KILLS, "0").with(BenchSetting.JMH_INCLUDE, "");
            }
            if (!machine.isEmpty()) {
                checkService(machine, settings);
            }
            if (!settings.isDefault(BenchSetting.WORKLOAD)) {
                Workloads.of(settings);
            }
            return new Profile(profile.name(), settings, profile.nodes());
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private static void checkGroups(final BenchSettings settings) {
        if (settings.integer(BenchSetting.CLUSTER_GROUPS) > MOST_GROUPS) {
            throw new IllegalArgumentException("too many groups: groups=" + settings.text(BenchSetting.CLUSTER_GROUPS)
                    + ", most=" + MOST_GROUPS + "; use --profile groups for more");
        }
        if (settings.text(BenchSetting.CLUSTER_FORM).equals(ClusterForm.IN_PROCESS.word())) {
            throw new IllegalArgumentException(
                    "hosts run only in separate processes; remove cluster.form from the profile");
        }
        if (Workloads.of(settings).preparations() > 0) {
            throw new IllegalArgumentException(
                    "this workload prepares a state, which only one group would get: workload="
                            + settings.text(BenchSetting.WORKLOAD) + "; use puts, or leave out the groups");
        }
    }

    private static void checkService(final String machine, final BenchSettings settings) {
        ServiceNode.machine(machine).close();
        if (Workloads.isBuiltIn(settings)) {
            throw new IllegalArgumentException(
                    "this workload is only for the key-value store: workload=" + settings.text(BenchSetting.WORKLOAD)
                            + ", service=" + machine + "; name a class that implements Workload");
        }
        if (settings.text(BenchSetting.CLUSTER_FORM).equals(ClusterForm.IN_PROCESS.word())) {
            throw new IllegalArgumentException("a service runs only in separate processes: service=" + machine
                    + "; remove cluster.form from the profile");
        }
    }
}
