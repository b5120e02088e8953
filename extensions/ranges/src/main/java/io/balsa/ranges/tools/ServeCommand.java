package io.balsa.ranges.tools;

import io.balsa.node.NodeConfig;
import io.balsa.ranges.RangeServer;
import io.balsa.ranges.RangeSettings;
import io.balsa.ranges.server.HostSettings;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.tools.ServerOptions;
import io.balsa.tools.ServerProcess;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs one host, as a {@link ServerProcess}. */
@Command(
        name = "serve",
        description = "Run one host in the foreground.",
        sortOptions = false,
        footer = {"", "docs/build/ranges.md lists the settings of the store, and 'node --help' those of a host."})
final class ServeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ServerOptions options;

    @Override
    public Integer call() throws InterruptedException {
        final Properties properties = options.properties();
        final RangeSettings settings = RangeSettings.takeFrom(properties);
        final NodeConfig config = HostSettings.adapt(ServerOptions.configOf(properties, NodeConfig::fromProperties));
        if (options.isCheck()) {
            ServerOptions.checkMachine(config);
            SharedDatabase.checkLibrary();
            spec.commandLine().getOut().println(ServerOptions.validLine(config));
            return CommandLine.ExitCode.OK;
        }
        final RangeServer server = ServerProcess.started(() -> RangeServer.launch(config, settings));
        return new ServerProcess(config, server.host()::awaitStop, server.host()::failure, server::close)
                .serve(spec.commandLine());
    }
}
