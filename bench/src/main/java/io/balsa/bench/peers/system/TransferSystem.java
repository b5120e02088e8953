package io.balsa.bench.peers.system;

/** A store whose transfers may come from several client processes. */
public interface TransferSystem extends StoreSystem {
    /** Opens a connection to the accounts of a filled store. Any process may call this. */
    Bank.Accounts accounts(PeerSetup setup);
}
