package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.etcd.ApiClient.Call;
import io.balsa.testing.Slow;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.PutRequest;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same random requests to a real etcd and to the gateway. All answers must be equal. */
@Slow
final class EtcdComparisonTest {
    /** Ids and terms, which differ between clusters. */
    private static final Pattern OWN = Pattern.compile("(cluster_id|member_id|raft_term): \\d+");
    /** Header of an answer whose class is not known. */
    private static final Pattern HEADER = Pattern.compile("(?s)^1: \\{.*?\n}\n");
    /** Runs out while the test runs. */
    private static final Pattern TTL = Pattern.compile("(?m)^TTL: \\d+");

    /** Fields that describe the server, and not its data. */
    private static final Pattern SERVER = Pattern.compile(
            "(?m)^ *(ID|name|peerURLs|clientURLs|version|dbSize|dbSizeInUse|leader|raft\\w+|hash|token): .*");
    /** The revision of a hash, which etcd 3.4 lacks. */
    private static final Pattern EXTRA = Pattern.compile("(?m)^4: \\d+\n");

    private static final Pattern KNOWN_HEADER = Pattern.compile("(?s)^header \\{.*?\n}\n");
    private static final Pattern ERROR_CODE = Pattern.compile("^[A-Z_]+: ");
    private static final Pattern REVISION = Pattern.compile("revision: (\\d+)");

    @TempDir
    private Path folder;

    @BeforeEach
    void findEtcd() {
        assumeTrue(EtcdProcess.isInstalled("etcd"), "etcd is not installed");
    }

    @Test
    void shouldFindNoDifferenceBetweenTwoEtcds() throws Exception {
        try (EtcdProcess first = EtcdProcess.start(folder, "--bcrypt-cost=4");
                EtcdProcess second = EtcdProcess.start(folder, "--bcrypt-cost=4")) {
            compare(first.port(), second.port(), 1, 200);
        }
    }

    @Test
    void shouldAnswerLikeEtcd() throws Exception {
        try (EtcdProcess etcd = EtcdProcess.start(folder, "--bcrypt-cost=4");
                GatewayNode balsa = GatewayNode.start(folder)) {
            compare(
                    etcd.port(),
                    balsa.port(),
                    Long.getLong("balsa.seed", 1),
                    Integer.getInteger("balsa.requests", Boolean.getBoolean("balsa.thorough") ? 3000 : 500));
        }
    }

    private static void compare(final int etcdPort, final int port, final long seed, final int count)
            throws InterruptedException {
        final RandomCalls calls = new RandomCalls(seed);
        try (ApiClient etcd = new ApiClient(etcdPort);
                ApiClient other = new ApiClient(port)) {
            final WatchLog expectedEvents = WatchLog.start(etcd);
            final WatchLog events = WatchLog.start(other);
            final Set<Long> compactions = new HashSet<>();
            long compacted = 0;
            for (int i = 0; i < count; i++) {
                final Call<?, ?> call = calls.next();
                if (call.request() instanceof HashKVRequest hash && compactions.contains(hash.getRevision())) {
                    // etcd 3.5 answers with the hash that the compaction has left. Balsa refuses, as etcd 3.4 does.
                    assertThat(other.send(call)).contains("required revision has been compacted");
                    continue;
                }
                final long wanted = call.request() instanceof CompactionRequest compaction
                        ? Math.max(compacted, compaction.getRevision())
                        : compacted;
                expectedEvents.expectCompactionTo(wanted);
                events.expectCompactionTo(wanted);
                final String expected = compare(etcd, other, call, "seed=" + seed + ", request=" + i);
                compacted = ERROR_CODE.matcher(expected).find() ? compacted : wanted;
                if (compacted > 0) {
                    compactions.add(compacted);
                }
                final Matcher revision = REVISION.matcher(expected);
                if (revision.find()) {
                    calls.onRevision(Long.parseLong(revision.group(1)));
                }
            }
            compare(etcd, other, calls.disarm(), "seed=" + seed);
            for (final ApiClient client : List.of(etcd, other)) {
                client.kv().put(PutRequest.newBuilder().setKey(WatchLog.LAST).build());
                client.kv()
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(WatchLog.LAST)
                                .build());
            }
            final Set<Long> late = new HashSet<>(events.awaitEnd());
            late.addAll(expectedEvents.awaitEnd());
            assertThat(events.text(late)).as("seed=%d", seed).isEqualTo(expectedEvents.text(late));
            RandomCalls.logins().forEach(call -> compare(etcd, other, call, "seed=" + seed));
        }
    }

    /** Sends a request to both servers, and returns the answer of etcd. */
    private static String compare(
            final ApiClient etcd, final ApiClient other, final Call<?, ?> call, final String place) {
        final String expected = etcd.send(call);
        assertThat(comparable(call, other.send(call))).as("%s: %s", place, call).isEqualTo(comparable(call, expected));
        return expected;
    }

    /**
     * Removes ids, remaining times, the order of leases and their keys, and the differences that docs/build/etcd.md
     * names.
     */
    private static String comparable(final Call<?, ?> call, final String answer) {
        final String text = OWN.matcher(answer).replaceAll("own");
        return switch (String.valueOf(call.method().getBareMethodName())) {
            case "LeaseTimeToLive", "LeaseLeases" -> {
                final String[] lines = HEADER.matcher(TTL.matcher(text).replaceAll("TTL"))
                        .replaceAll("")
                        .split("\n", -1);
                Arrays.sort(lines);
                yield String.join("\n", lines);
            }
            case "MemberList", "Status", "HashKV", "Authenticate" ->
                SERVER.matcher(EXTRA.matcher(text).replaceAll("")).replaceAll("$1");
            case "Alarm", "Defragment" -> KNOWN_HEADER.matcher(text).replaceAll("");
            case "Lock", "Unlock", "Campaign", "Proclaim", "Leader", "Resign" ->
                ERROR_CODE.matcher(text).replaceAll("error: ");
            default -> text;
        };
    }
}
