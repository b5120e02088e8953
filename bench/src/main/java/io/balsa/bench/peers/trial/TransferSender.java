package io.balsa.bench.peers.trial;

import io.balsa.bench.cluster.Worker;
import io.balsa.bench.measure.LoadMain;
import io.balsa.bench.peers.system.Bank;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.TransferSystem;
import java.util.List;

/** The program of one of several processes that share a load of transfers. */
final class TransferSender {
    private TransferSender() {}

    /** The first request. The process returns it when it is connected. */
    record Setup(String contender, StoreLoad load, long seed) {}

    /** Sends loads until the input ends. For the arguments, see {@link PeerSetup#arguments}. */
    public static void main(final String[] arguments) {
        Worker.serve(caller -> {
            final Setup setup = caller.take(Setup.class);
            final TransferSystem system = (TransferSystem) Trial.find(setup.contender());
            final PeerClient client =
                    new Bank(setup.seed()).uncheckedClient(setup.load(), system.accounts(PeerSetup.parse(arguments)));
            caller.answer(setup);
            LoadMain.sendLoads(caller, TrialClients.senderOf(List.of(client)));
        });
    }
}
