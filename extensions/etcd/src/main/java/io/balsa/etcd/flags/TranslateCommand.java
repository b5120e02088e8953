package io.balsa.etcd.flags;

import io.balsa.disk.PathText;
import io.balsa.tools.CommandLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The program of {@code scripts/translate}. */
@Command(
        name = "translate",
        description = {
            "Prints the settings of a node that replaces a member of etcd. Standard error names what was not translated."
        },
        footer = {
            "",
            "  balsa translate /etc/kubernetes/manifests/etcd.yaml > node.properties",
            "  balsa translate compose.yaml -- --name etcd2 > node.properties",
            "  balsa translate -- --name a --initial-cluster a=http://10.0.0.1:2380 > node.properties",
            "  balsa node --config node.properties --check"
        })
public final class TranslateCommand implements Runnable {
    private final Map<String, String> variables;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--cluster-id",
            paramLabel = "ID",
            description = "Default: derived from --initial-cluster and its token.")
    private long clusterId;

    @Option(
            names = "--port-offset",
            paramLabel = "N",
            description = "Balsa's own clients use the peer port plus N; default: 5000.")
    private int portOffset = 5000;

    @Parameters(
            paramLabel = "[FILE] [-- FLAG...]",
            hideParamSyntax = true,
            description = LaunchFile.KINDS + ";"
                    + " default: the ETCD_* variables of this process. Flags of etcd override them.")
    private List<String> words = new ArrayList<>();

    TranslateCommand(final Map<String, String> variables) {
        this.variables = variables;
    }

    /** Exits with 0, or with 2 if the input is invalid. */
    public static void main(final String[] arguments) {
        System.exit(CommandLines.run(CommandLines.of(new TranslateCommand(System.getenv())), System.out, arguments));
    }

    @Override
    public void run() {
        final List<String> typed = spec.commandLine().getParseResult().originalArgs();
        final int flagCount = typed.contains("--") ? typed.size() - typed.indexOf("--") - 1 : 0;
        final boolean hasFile = words.size() > flagCount;
        final Map<String, String> overrides = EtcdFlags.ofArguments(words.subList(hasFile ? 1 : 0, words.size()));
        final EtcdLaunch launch = hasFile
                ? new LaunchFile(PathText.parse(words.get(0)), variables, overrides).read()
                : ofProcess(overrides);
        final Map<String, String> flags = launch.flags();
        // With --config-file, the words are the command line of etcd, not corrections.
        if (overrides.getOrDefault(EtcdFlags.CONFIG_FILE, "").isEmpty()) {
            flags.putAll(overrides);
        }
        final FlagTranslation translation = new FlagTranslation(flags, launch, clusterId, portOffset);
        translation.lines().forEach(line -> CommandLines.requireDecoded("line=" + line, line));
        translation.lines().forEach(spec.commandLine().getOut()::println);
        translation.warnings().forEach(warning -> spec.commandLine().getErr().println("translate: " + warning));
    }

    private EtcdLaunch ofProcess(final Map<String, String> overrides) {
        final EtcdLaunch launch = new EtcdLaunch();
        launch.variables.putAll(variables);
        if (words.isEmpty() && !launch.hasSettings()) {
            throw new IllegalArgumentException(
                    "nothing to translate; name a file with settings of etcd, set ETCD_* variables, or write etcd's flags after --");
        }
        launch.followConfigFile(overrides);
        return launch;
    }
}
