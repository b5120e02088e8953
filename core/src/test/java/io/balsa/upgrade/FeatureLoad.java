package io.balsa.upgrade;

import static io.balsa.upgrade.PlainLoad.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.balsa.client.BalsaClient;
import io.balsa.kv.KvChange;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvException;
import io.balsa.kv.KvLogin;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvSort;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvWatcher;
import io.balsa.kv.history.HistoryLimits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Adds users, tokens, leases, watches, sorted and paged reads to a {@link PlainLoad}. */
public final class FeatureLoad implements Runnable, AutoCloseable, KvWatcher {
    private static final KvRange ITEMS = KvRange.prefix("app/items/");
    private static final int ITEM_COUNT = 40;
    /** All items together need several responses. */
    private static final int ITEM_BYTES = 4000;

    private final KvClient anonymous;
    private final KvClient client;
    private final BalsaClient tokenClient;
    private final PlainLoad plain;
    private final byte[] token;
    private final long keptLease;
    private final Deque<String> newestFirst = new ArrayDeque<>();
    private final BlockingQueue<String> watched = new LinkedBlockingQueue<>();
    private int steps;

    public FeatureLoad(final String addresses) {
        anonymous = KvClient.connect(PlainLoad.config(addresses));
        anonymous.limitHistory(HistoryLimits.RECENT);
        anonymous.users().putUser("admin", "strong", KvRights.ROOT);
        anonymous.users().putRole("app", new KvRights.Permission(KvRange.prefix("app/"), true, true));
        anonymous.users().putUser("ann", "secret", "app");
        anonymous.users().enable();
        client = anonymous.login("ann", "secret");
        plain = new PlainLoad(client);
        // KvClient would hide a lost token, because it logs in again.
        tokenClient = BalsaClient.connect(PlainLoad.config(addresses));
        token = KvLogin.token(tokenClient::command, tokenClient::query, "ann", "secret");
        keptLease = putWithLease("app/kept", Duration.ofHours(1));
        client.watch(ITEMS, client.read(KvRead.of(ITEMS)).revision() + 1, this);
    }

    @Override
    public void run() {
        plain.run();
        putWatchedItem();
        readItems();
        useLeases();
        useRights();
        steps++;
    }

    private void putWatchedItem() {
        final String key = "app/items/" + steps % ITEM_COUNT;
        final long revision = client.transact(KvTxn.create().then(KvPut.of(bytes(key), new byte[ITEM_BYTES])))
                .revision();
        newestFirst.remove(key);
        newestFirst.addFirst(key);
        try {
            assertThat(watched.poll(1, TimeUnit.MINUTES)).isEqualTo(key + " at " + revision);
        } catch (final InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void readItems() {
        assertThat(client.read(KvRead.of(ITEMS).sortedBy(KvSort.MOD_REVISION, true))
                        .records())
                .allMatch(item -> item.value().length == ITEM_BYTES)
                .extracting(KvRecord::keyText)
                .containsExactlyElementsOf(newestFirst);

        KvRecords page = client.read(KvRead.of(ITEMS).limit(25));
        assertThat(page.count()).isEqualTo(newestFirst.size());
        final List<KvRecord> items = new ArrayList<>(page.records());
        while (page.hasMore()) {
            page = client.read(
                    KvRead.of(ITEMS).limit(10).after(items.get(items.size() - 1).key()));
            items.addAll(page.records());
        }
        assertThat(items).extracting(KvRecord::keyText).isSorted().containsExactlyInAnyOrderElementsOf(newestFirst);
    }

    private void useLeases() {
        assertThat(client.renewLease(keptLease)).isTrue();
        client.revokeLease(putWithLease("app/revoked", Duration.ofHours(1)));
        assertThat(client.get(bytes("app/revoked"))).isNull();
        try {
            // These leases expire all the time, also while the nodes have different builds.
            putWithLease("app/expiring/" + steps, Duration.ofSeconds(2));
        } catch (final KvException expiredBeforeThePut) {
            assertThat(expiredBeforeThePut.status()).isEqualTo(KvStatus.LEASE_NOT_FOUND);
        }
    }

    private long putWithLease(final String key, final Duration ttl) {
        final long lease = client.grantLease(ttl).id();
        client.transact(
                KvTxn.create().then(KvPut.of(bytes(key), bytes("leased")).lease(lease)));
        return lease;
    }

    private void useRights() {
        final byte[] query =
                KvLogin.asUser(token, KvRead.of(KvRange.key("app/kept")).toQuery());
        assertThat(KvRecords.decode(tokenClient.query(query)).records())
                .extracting(KvRecord::leaseId)
                .containsExactly(keptLease);
        assertThatExceptionOfType(KvException.class)
                .isThrownBy(() -> client.put(bytes("other"), bytes("forbidden")))
                .extracting(KvException::status)
                .isEqualTo(KvStatus.PERMISSION_DENIED);
    }

    @Override
    public boolean onChanges(final List<KvChange> changes, final long revision) {
        changes.forEach(change -> watched.add(change.record().keyText() + " at " + change.revision()));
        return true;
    }

    @Override
    public void onCompacted(final long revision) {
        watched.add("compacted at " + revision);
    }

    @Override
    public void close() {
        try (plain;
                tokenClient) {
            final KvClient admin = anonymous.login("admin", "strong");
            final KvRead expiring = KvRead.of(KvRange.prefix("app/expiring/")).countOnly();
            Await.until("the short leases expire", () -> admin.read(expiring).count() == 0);
            assertThat(watched).isEmpty();
        }
    }
}
