package io.balsa.kv.tools.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvTxn;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.rig.Background;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tools.CommandLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests the commands of {@code scripts/cluster} that send requests to the store. */
@Slow
class StoreCommandsTest {
    @TempDir
    private Path folder;

    private String addresses = "";

    @Thorough
    @Test
    void shouldShowHistoryWatchesLocksAndUsers() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("history", "--keep", "1M").startsWith("0 OK"));
            run("put", "city", "Lisbon");
            run("put", "city", "Porto");
            run("delete", "city");
            assertThat(run("history")).isEqualTo("0 2\tput\tcity\tLisbon\n3\tput\tcity\tPorto\n4\tdelete\tcity\n");
            assertThat(run("watch", "ci", "--since", "3", "--count", "1")).isEqualTo("0 3\tput\tcity\tPorto\n");
            assertThat(run("history", "--show", "3")).isEqualTo("0 city\tPorto\n");
            run("history", "--forget-before", "4");
            assertThat(run("history")).isEqualTo("0 4\tdelete\tcity\n");

            assertThat(run("lock", "job", "sh", "-c", "exit 7")).startsWith("7 ");
            assertThat(run("lock", "job", "no-such-program"))
                    .startsWith("1 cluster lock: the program cannot be started: ")
                    .hasLineCount(1);
            assertThat(run("history", "--keep", "much")).startsWith("2 ").contains("not a number of bytes");

            assertThat(run("txn", "missing", "a", "put", "a", "1", "put", "b", "2"))
                    .startsWith("0 OK revision=");
            assertThat(run("txn", "delete-all", "")).startsWith("2 ").contains("add --all");
            assertThat(run("txn", "--all", "if", "a", "2", "delete-all", "", "else", "get", "b"))
                    .startsWith("1 b\t2\na condition does not hold");
            assertThat(run("txn", "put", "a")).startsWith("2 ").contains("too few arguments for 'put'");
            final String lease = run("lease", "grant", "60").substring(2).strip();
            run("lease", "put", lease, "mine", "value");
            assertThat(run("lease")).contains(lease + "\t", " of 60 s left");
            run("lease", "end", lease);
            assertThat(run("get", "mine")).startsWith("1 ").contains("no such key: mine");

            assertThat(run("users", "enable", "--strict"))
                    .startsWith("1 cluster users enable: this would leave no user who can change the rights")
                    .hasLineCount(1);
            assertThat(run("users", "put", "admin", "--password", "", "--role", "root"))
                    .startsWith("2 cluster users put: the password is empty");
            run("users", "put", "admin", "--password", "strong", "--role", "root");
            run("users", "role", "app", "--write", "app/");
            assertThat(run("users", "put", "ann", "--password", "secret", "--role", "apps"))
                    .startsWith("1 cluster users put: no such role: apps, found=[app]");
            run("users", "put", "ann", "--password", "secret", "--role", "app");
            run("users", "enable");
            assertThat(run("put", "app/1", "value"))
                    .startsWith("1 ")
                    .endsWith("log in first, or add --user NAME:PASSWORD to the command\n");
            assertThat(run("put", "app/1", "value", "--user", "ann:secret")).startsWith("0 OK");
            assertThat(run("lease", "--user", "ann:secret")).startsWith("0 ");
            run("users", "enable", "--strict", "--user", "admin:strong");
            assertThat(run("lease", "--user", "ann:secret")).contains("the user may not do this");
            assertThat(run("users", "--user", "admin:strong")).contains("the policy is strict");
            run("users", "strict", "--off", "--user", "admin:strong");
            assertThat(run("lease", "--user", "ann:secret")).startsWith("0 ");
            assertThat(run("put", "other", "value", "--user", "ann:secret"))
                    .startsWith("1 ")
                    .contains("the user may not do this");
            assertThat(run("lead", "1")).startsWith("1 cluster lead: administration needs a user with the role root");
            assertThat(run("lead", "1", "--user", "ann:secret"))
                    .startsWith("1 ")
                    .contains("user=ann");
            assertThat(run("lead", "1", "--user", "admin:strong")).startsWith("0 node 1 leads");
            assertThat(run("users", "--user", "admin:strong"))
                    .contains("user ann  roles [app]", "role app  read+write  \"app/\" to before \"app0\"");
        }
    }

    @Test
    void shouldReadAndChangeKeys() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("put", "city", "Lis").startsWith("0 OK version="));
            assertThat(run("append", "city", "bon")).startsWith("0 OK version=");
            assertThat(run("get", "city", "--from", "1", "--read", "local")).isEqualTo("0 Lisbon\n");
            assertThat(run("cas", "city", "Faro", "Porto"))
                    .startsWith("1 cluster cas: not as expected: city has version ");
            assertThat(run("cas", "city", "Lisbon", "Porto")).startsWith("0 OK");
            assertThat(run("cas", "country", "Portugal", "--absent")).startsWith("0 OK");
            assertThat(run("scan", "--limit", "1")).isEqualTo("0 city\tPorto\n");
            assertThat(run("scan", "c", "--keys")).isEqualTo("0 city\ncountry\n");
            assertThat(run("delete", "city", "Faro")).startsWith("1 ").contains("not as expected: city");
            assertThat(run("delete", "city", "Porto")).startsWith("0 OK");
            assertThat(run("delete", "city")).isEqualTo("1 cluster delete: no such key: city\n");
        }
    }

    @Thorough
    @Test
    void shouldSelectSortAndCountKeys() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("history", "--keep-revisions", "500", "--keep-seconds", "3600")
                    .startsWith("0 OK"));
            try (KvClient client = KvClient.open(addresses)) {
                assertThat(client.state().limits()).isEqualTo(new HistoryLimits(500, Long.MAX_VALUE, 3_600_000));
            }
            run("put", "b", "3");
            run("put", "ab", "1");
            run("put", "a", "2");
            run("put", "b", "0");

            assertThat(run("scan", "--start", "ab", "--end", "b")).isEqualTo("0 ab\t1\n");
            assertThat(run("scan", "--start", "ab", "--keys")).isEqualTo("0 ab\nb\n");
            assertThat(run("scan", "--end", "b", "--count")).isEqualTo("0 2\n");
            assertThat(run("scan", "--sort", "value", "--keys")).isEqualTo("0 b\nab\na\n");
            assertThat(run("scan", "--sort", "created", "--reverse", "--limit", "1"))
                    .isEqualTo("0 a\t2\n");
            assertThat(run("scan", "b", "--revisions")).isEqualTo("0 2\t5\t2\tb\t0\n");
            assertThat(run("history", "a", "--exact")).isEqualTo("0 4\tput\ta\t2\n");
            assertThat(run("watch", "--start", "a", "--end", "ab", "--since", "2", "--count", "1"))
                    .isEqualTo("0 4\tput\ta\t2\n");

            assertThat(run("scan", "a", "--end", "b"))
                    .startsWith("2 cluster scan: more than one way to select keys was given");
            assertThat(run("scan", "--start", "b", "--end", "a")).startsWith("2 cluster scan: the range is empty");
            assertThat(run("scan", "--sort", "size")).startsWith("2 cluster scan: no such order");
            assertThat(run("watch", "--exact")).startsWith("2 cluster watch: the key is missing");
            assertThat(run("history", "--keep", "none", "--keep-seconds", "5"))
                    .startsWith("2 ")
                    .contains("cannot be used with");
        }
    }

    @Thorough
    @Test
    void shouldPrintTheProgressOfAWatchWhenOnlyOtherKeysChange() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("history", "--keep", "1M").startsWith("0 OK"));
            final ByteArrayOutputStream output = new ByteArrayOutputStream();
            final CompletableFuture<Integer> watch = Background.supply(() -> run(
                    new PrintStream(output, true, UTF_8),
                    "watch",
                    "a",
                    "--since",
                    "2",
                    "--progress",
                    "1",
                    "--count",
                    "1"));

            run("put", "b", "1");
            Spin.until(() -> output.toString(UTF_8).contains("2\tprogress\n"));
            run("put", "a", "1");

            assertThat(Spin.join(watch)).isZero();
            assertThat(output.toString(UTF_8)).endsWith("3\tput\ta\t1\n");
        }
    }

    @Thorough
    @Test
    void shouldExecuteNestedTransactionsWithConditionsOnRevisions() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> txn("put a 1 put b 1 put c 1").startsWith("0 OK"));

            assertThat(txn("changed a 2 put a 2")).isEqualTo("0 OK revision=3\n");
            assertThat(txn("changed a 2 put a 3")).startsWith("1 a condition does not hold");
            assertThat(txn("created a 2 begin exists x put y 1 else get a end delete-range b c"))
                    .isEqualTo("0 a\t2\nOK revision=4\n");
            assertThat(run("scan", "--keys")).isEqualTo("0 a\nc\n");

            assertThat(txn("begin put a 1")).startsWith("2 cluster txn: a nested transaction is not closed");
            assertThat(txn("put a 1 end")).startsWith("2 cluster txn: unknown word: end");
            assertThat(txn("changed a new")).startsWith("2 cluster txn: not a revision");
            assertThat(txn("begin ".repeat(KvTxn.MAX_DEPTH - 1) + "get a" + " end".repeat(KvTxn.MAX_DEPTH - 1)))
                    .startsWith("0 a\t2\n");
            assertThat(txn("begin ".repeat(KvTxn.MAX_DEPTH) + "get a")).startsWith("2 cluster txn: too many nested");
        }
    }

    @Test
    void shouldWriteOnlyWhileALockIsHeld() throws IOException {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("lock", "--holder", "job").startsWith("1 cluster lock: the lock has no holder"));
            final Path held = folder.resolve("held");
            final String script = "printf '%s %s' \"$BALSA_LOCK\" \"$BALSA_TOKEN\" >\"$0.new\"; mv \"$0.new\" \"$0\";"
                    + " while [ -e \"$0\" ]; do sleep 0.1; done";
            final CompletableFuture<String> holder =
                    Background.supply(() -> run("lock", "--ttl", "600", "job", "sh", "-c", script, held.toString()));
            Spin.until(() -> Files.exists(held));
            final String keyAndToken = Files.readString(held);
            final String[] words = keyAndToken.split(" ", -1);

            assertThat(run("lock", "--holder", "job")).startsWith("0 " + words[1] + "\t" + words[0] + "\tpid=");
            assertThat(txn("created " + keyAndToken + " put result 1")).startsWith("0 OK");
            Files.delete(held);
            assertThat(Spin.join(holder)).startsWith("0 ");
            assertThat(txn("created " + keyAndToken + " put result 2")).startsWith("1 a condition does not hold");
            assertThat(run("lock", "job")).startsWith("2 cluster lock: the program is missing");
        }
    }

    @Thorough
    @Test
    void shouldTellTheTruthWhenAChangeOfTheClusterHasNoEffect() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("put", "city", "Lisbon").startsWith("0 OK"));

            assertThat(run("add", "1")).isEqualTo("0 node 1 votes: voters=(1)\n");
            assertThat(run("lead", "8"))
                    .startsWith("1 cluster lead: leadership transfer to node 8 refused")
                    .endsWith("; choose one of the voters\n");
            assertThat(run("remove", "8")).isEqualTo("0 node 8 is not a member now: voters=(1)\n");
            assertThat(run("remove", "1")).startsWith("1 ").endsWith("; add another voter first\n");
        }
    }

    @Test
    void shouldShowANodeOnceWhenItsAddressFollowsABlank() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("put", "city", "Lisbon").startsWith("0 OK"));
            addresses += ", " + addresses;

            assertThat(run("status")).containsOnlyOnce(nodes.clientAddresses());
        }
    }

    @Thorough
    @Test
    void shouldShowALearnerWithoutAnAddressUntilItIsRemoved() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            ClusterChange.join(ClientConfig.of(addresses), 2);

            Spin.until(() -> run("status").contains("cluster remove 2 --at " + addresses));
            assertThat(run("put", "city", "Lisbon")).startsWith("0 OK");

            assertThat(run("remove", "2")).startsWith("0 ");
            Spin.until(() -> !run("status").contains("cluster remove"));
        }
    }

    /** Otherwise, one record looks like two, and a script misreads them. */
    @Thorough
    @Test
    void shouldPrintOneLinePerRecordWhenItContainsLineEnds() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("history", "--keep", "1M").startsWith("0 OK"));
            final String line = "a\\t1\\n2\tx\\r\\ny\tC:\\new\n";
            run("put", "a\t1\n2", "x\r\ny\tC:\\new");

            assertThat(run("scan")).isEqualTo("0 " + line);
            assertThat(run("scan", "--keys")).isEqualTo("0 a\\t1\\n2\n");
            assertThat(run("history")).isEqualTo("0 2\tput\t" + line);
            assertThat(run("history", "--show", "2")).isEqualTo("0 " + line);
            assertThat(run("watch", "--since", "2", "--count", "1")).isEqualTo("0 2\tput\t" + line);
            assertThat(run("txn", "get", "a\t1\n2")).startsWith("0 " + line + "OK");
            assertThat(run("get", "a\t1\n2")).isEqualTo("0 x\r\ny\tC:\\new\n");
        }
    }

    @Test
    void shouldPrintTheWholeValueThatATransactionHasRead() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            final String half = "v".repeat(40_000);
            Spin.until(() -> run("put", "a", half).startsWith("0 OK"));
            run("append", "a", half);
            assertThat(run("txn", "put", "b", "1", "get", "a", "put", "c", "1"))
                    .startsWith("3 ")
                    .contains("the transaction was executed, but its results cannot be read")
                    .doesNotContain("vvv");

            run("history", "--keep", "1M");
            assertThat(run("txn", "put", "b", "1", "get", "a", "delete", "a"))
                    .startsWith("0 a\t" + half + half + "\nOK");
        }
    }

    /** Exit code 1 would say that the key was not as expected, or that it does not exist. */
    @Thorough
    @Test
    void shouldExitWithItsOwnCodeWhenOnlyTheOutputIsLost() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("put", "city", "Lisbon").startsWith("0 OK"));

            assertThat(runWithoutOutput("cas", "city", "Lisbon", "Porto")).isEqualTo(3);
            assertThat(run("get", "city")).isEqualTo("0 Porto\n");
            assertThat(runWithoutOutput("get", "city")).isEqualTo(3);
            assertThat(runWithoutOutput("txn", "if", "city", "Lisbon", "delete", "city"))
                    .isEqualTo(1);
        }
    }

    /** No node runs, so each command must be rejected before it connects. */
    @Thorough
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            watch,--count,0                              | out of range: --count=0; use 1 or more
            watch,--count,-1                             | out of range: --count=-1
            watch,--since,-1                             | out of range: --since=-1
            history,--show,0                             | out of range: --show=0
            history,--forget-before,-3                   | out of range: --forget-before=-3
            history,--keep,                              | not a number of bytes
            history,logs/,--forget-before,7              | a history limit cannot apply to only some keys
            history,logs/,--keep,none                    | a history limit cannot apply to only some keys
            cas,a,1,--version,-1                         | out of range: --version=-1; use 0 or more
            delete,a,--version,-1                        | out of range: --version=-1
            lease,put,0,key,value                        | not a lease: 0
            lease,list                                   | use one of
            txn,put,,1                                   | the key is empty
            txn,put,a,1,if,b,2,put,c,3                   | a condition follows an operation
            txn,if,a,1,else,missing,b,put,b,1            | a condition follows an operation
            txn,if,a,1,else,put,b,1,else,put,c,1         | the word 'else' is given twice
            lock,job,--wait,1,true                       | write options before the name of the lock
            lock,job,--                                  | the program is missing
            lock,,true                                   | the name of the lock is empty
            users,put,a:b,--password,secret              | not a name for a user
            users,put,,--password,secret                 | not a name for a user
            users,put,a,--password,b,--role,c,--no-roles | not both
            users,put,a                                  | either --password or --no-password
            users,put,a,--password,b,--no-password       | either --password or --no-password
            users,role,root,--read,a                     | not a name for a role
            """)
    void shouldRejectArgumentsThatWouldMislead(final String words, final String message) {
        addresses = "127.0.0.1:" + Ports.free();
        final String[] all = words.split(",", -1);

        assertThat(run(all[0], Arrays.copyOfRange(all, 1, all.length)))
                .startsWith("2 ")
                .contains(message)
                .hasLineCount(1);
    }

    @Thorough
    @Test
    void shouldChangeUsersWithoutLockingAnyoneOut() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("history").startsWith("1 cluster history: the store keeps no history"));
            assertThat(run("history", "--keep", "64m")).startsWith("0 OK");
            assertThat(run("scan", "--user", "")).isEqualTo("0 ");
            run("users", "put", "admin", "--password", "old", "--role", "root");
            run("users", "put", "ann", "--password", "secret");
            assertThat(run("users", "delete", "anne")).startsWith("1 cluster users delete: no such user: anne");
            run("users", "enable");

            assertThat(run("users", "put", "admin", "--password", "new", "--user", "admin:old"))
                    .startsWith("0 OK");
            assertThat(run("users", "put", "admin", "--password", "new", "--no-roles", "--user", "admin:new"))
                    .startsWith("1 cluster users put: this would leave no user who can change the rights");
            assertThat(run("users", "delete", "admin", "--user", "admin:new"))
                    .startsWith("1 cluster users delete: this would leave no user who can change the rights");
            assertThat(run("users", "put", "eve", "--no-password", "--user", "admin:new"))
                    .startsWith("0 OK");
            assertThat(run("users", "--user", "admin:new")).contains("user admin  roles [root]", "user eve");
            assertThat(run("watch", "--user", "ann:secret")).startsWith("1 cluster watch: the user may not do this");
        }
    }

    @Thorough
    @Test
    void shouldStopTheProgramWhenItsLockIsLost() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            addresses = nodes.clientAddresses();
            Spin.until(() -> run("lock", "job", "--", "true").startsWith("0 "));
            final Path started = folder.resolve("started");
            final CompletableFuture<String> holder = Background.supply(() ->
                    run("lock", "--ttl", "3", "job", "sh", "-c", "touch \"$0\"; sleep 600; true", started.toString()));
            Spin.until(() -> Files.exists(started));

            run("lease", "end", run("lease").split("[ \t]", -1)[1]);

            assertThat(Spin.join(holder)).startsWith("1 cluster lock: the lock is lost, so the program was stopped");
        }
    }

    @Test
    void shouldPrintOneMomentWhenAKeyIsRenamedDuringAScan() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1);
                KvClient client = nodes.connect()) {
            addresses = nodes.clientAddresses();
            for (int i = 0; i < 20; i++) {
                client.put("m" + i, "v".repeat(10_000));
            }
            client.put("z-job", "");
            final ByteArrayOutputStream output = new ByteArrayOutputStream() {
                @Override
                public synchronized void write(final byte[] bytes, final int offset, final int length) {
                    if (size() == 0) {
                        assertThat(txn("delete z-job put a-job x")).startsWith("0 ");
                    }
                    super.write(bytes, offset, length);
                }
            };

            assertThat(run(new PrintStream(output, true, UTF_8), "scan")).isZero();

            assertThat(client.get("a-job")).isNotNull();
            assertThat(output.toString(UTF_8).lines().filter(line -> line.contains("-job")))
                    .containsExactly("z-job\t");
        }
    }

    private String txn(final String words) {
        return run("txn", words.split(" ", -1));
    }

    private int runWithoutOutput(final String command, final String... arguments) {
        final PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        out.close();
        return run(out, command, arguments);
    }

    /** Returns the exit code, the output and the errors. */
    private String run(final String command, final String... arguments) {
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        final int exitCode = run(new PrintStream(output, true, UTF_8), command, arguments);
        return exitCode + " " + output.toString(UTF_8);
    }

    private int run(final PrintStream out, final String command, final String... arguments) {
        final List<String> all = new ArrayList<>(List.of(command, "--at", addresses));
        all.addAll(List.of(arguments));
        final CommandLine commandLine = ClusterProgram.commandLine(out).setErr(new PrintWriter(out, true, UTF_8));
        return CommandLines.run(commandLine, out, all.toArray(String[]::new));
    }
}
