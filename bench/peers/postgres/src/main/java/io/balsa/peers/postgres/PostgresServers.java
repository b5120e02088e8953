package io.balsa.peers.postgres;

import io.balsa.bench.peers.system.PeerSetup;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The servers of one cluster. Node 0 is the primary. */
final class PostgresServers {
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

    /**
     * Creates a node's data, and runs its server. The shell stays the server's parent. When the shell is killed, the server gets SIGQUIT, so
     * it still ends its processes and releases its shared memory.
     *
     * <p>PostgreSQL refuses to run as root. Another user cannot enter the parents of the folder, so the server inherits a descriptor of it.
     */
    private static final String SCRIPT = """
            set -eu
            bin=$1 folder=$2 node=$3 primary=$4
            shift 4
            trap : HUP INT TERM
            exec 9<"$folder"
            cd /
            here=/proc/self/fd/9
            run='setpriv --pdeathsig QUIT'
            if [ "$(id -u)" = 0 ]; then
              chown -R nobody "$folder"
              run="$run --reuid nobody --regid $(id -g nobody) --clear-groups"
            fi
            if [ "$node" = 0 ]; then
              $run "$bin/initdb" -D $here/data -U postgres -A scram-sha-256 --pwfile $here/password --no-locale --no-sync >/dev/null
            else
              until "$bin/pg_isready" -q -d "$primary"; do sleep 0.2; done
              PGPASSWORD=$(cat $here/password) $run "$bin/pg_basebackup" -D $here/data -d "$primary" -c fast -R --no-sync
            fi
            $run "$bin/postgres" -D $here/data "$@"
            exit
            """;

    private static final List<String> SETTINGS = List.of(
            "listen_addresses=" + PeerSetup.HOST,
            "unix_socket_directories=",
            "fsync=on",
            "synchronous_commit=on",
            "shared_buffers=512MB",
            "max_wal_size=4GB",
            "wal_keep_size=1GB",
            "checkpoint_timeout=30min",
            "hot_standby=off",
            // A scan of a small table would lock all its rows against other serializable transactions.
            "enable_seqscan=off",
            "enable_bitmapscan=off",
            "plan_cache_mode=force_generic_plan",
            // Each conflict would be logged as an error.
            "log_min_messages=log",
            // The servers are stopped while other systems have their turns.
            "wal_sender_timeout=0",
            "wal_receiver_timeout=0");

    /** Every user of the machine can reach loopback, and the account may run programs. */
    private final String password = UUID.randomUUID().toString();

    /** Returns the folder of the newest installed version, whose name is the major version. */
    static Path installation() {
        return Stream.of(Objects.requireNonNullElse(VERSIONS.toFile().listFiles(), new File[0]))
                .filter(folder -> folder.getName().matches("\\d+") && new File(folder, "bin/postgres").canExecute())
                .max(Comparator.comparingInt(folder -> Integer.parseInt(folder.getName())))
                .orElseThrow(() -> new IllegalStateException("PostgreSQL is not installed: expected=" + VERSIONS
                        + "/VERSION/bin/postgres; install it with apt-get install postgresql"))
                .toPath();
    }

    List<String> command(final PeerSetup setup, final int node) {
        try {
            Files.writeString(setup.data(node).resolve("password"), password);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        final String primary = "host=%s port=%d user=postgres application_name=standby%d"
                .formatted(PeerSetup.HOST, setup.port(0, 0), node);
        final String standbys =
                IntStream.range(1, setup.nodes()).mapToObj(i -> "standby" + i).collect(Collectors.joining(","));
        final List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "postgres-node"));
        command.addAll(List.of(
                installation().resolve("bin").toString(),
                setup.data(node).toString(),
                Integer.toString(node),
                primary,
                "--port=" + setup.port(node, 0),
                // With the primary, these standbys are a majority.
                "--synchronous_standby_names=ANY " + setup.nodes() / 2 + " (" + standbys + ")"));
        SETTINGS.forEach(setting -> command.add("--" + setting));
        return command;
    }

    /** Opens a connection to the primary. It prepares each statement in the server at its first use. */
    Connection connect(final PeerSetup setup) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + setup.address(0, 0) + "/postgres?sslmode=disable&prepareThreshold=-1",
                "postgres",
                password);
    }
}
