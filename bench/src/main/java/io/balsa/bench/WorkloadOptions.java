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

    /** Returns whether any of these options has a value. */
    boolean isGiven() {
        return workload != null || clients != null || service != null;
    }

    /** Returns the profile with these options. A wrong class is reported now, before any node starts. */
    Profile applyTo(final Profile profile) {
        try {
            BenchSettings settings = profile.settings();
            settings = workload == null ? settings : settings.with(BenchSetting.WORKLOAD, workload);
            settings = clients == null ? settings : settings.with(BenchSetting.WORKLOAD_CLIENTS, clients.toString());
            settings = service == null ? settings : settings.with(BenchSetting.SERVICE, service);
            final String machine = settings.text(BenchSetting.SERVICE);
            if (workload != null || !machine.isEmpty()) {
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
