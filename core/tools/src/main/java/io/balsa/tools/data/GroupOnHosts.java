package io.balsa.tools.data;

import io.balsa.backup.GroupBackups;
import io.balsa.client.ClientConfig;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** The options that name one group of running hosts. */
final class GroupOnHosts {
    @Option(names = "--group", required = true, paramLabel = "ID", description = "The id of the group on the hosts.")
    int id;

    @Option(
            names = "--at",
            required = true,
            paramLabel = "HOST:PORT",
            description =
                    "Client addresses of some hosts, separated by commas. Their admin.users must name the caller.")
    private String addresses = "";

    GroupBackups backups(final PrintWriter err) {
        return GroupBackups.of(ClientConfig.of(addresses), err::println);
    }
}
