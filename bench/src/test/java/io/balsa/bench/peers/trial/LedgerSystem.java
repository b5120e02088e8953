package io.balsa.bench.peers.trial;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.balsa.bench.peers.system.Account;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.TransferSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A store for several client processes. Its nodes do nothing, and each transfer appends a byte to one file. */
public final class LedgerSystem implements TransferSystem {
    static final String NAME = "ledger";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String title() {
        return NAME;
    }

    @Override
    public PeerSystem variant(final String variant) {
        return this;
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return List.of("sleep", "3600");
    }

    @Override
    public boolean supports(final StoreLoad.Kind kind) {
        return kind == StoreLoad.Kind.TRANSFER;
    }

    @Override
    public void fill(final PeerSetup setup, final StoreLoad load, final int valueBytes) {}

    @Override
    public PeerClient connect(final PeerSetup setup, final StoreLoad load, final int valueBytes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Bank.Accounts accounts(final PeerSetup setup) {
        final Path ledger = setup.data(0).resolve("ledger");
        return new Bank.Accounts() {
            @Override
            public CompletableFuture<?> transfer(final int from, final int to, final long amount) {
                try {
                    return CompletableFuture.completedFuture(Files.write(ledger, new byte[1], CREATE, APPEND));
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public Account sum() {
                return new Account(
                        setup.accounts() * Account.OPENING.balance(),
                        2 * ledger.toFile().length());
            }

            @Override
            public void close() {}
        };
    }
}
