package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;

/** A state machine of SOFAJRaft that also receives the requests of its clients. */
abstract class JraftMachine extends StateMachineAdapter {
    /** Passes a request to the node, and answers it later. Threading: any thread. */
    abstract void onRequest(Node node, RpcContext client, byte[] request);

    /** Saves nothing, because no measurement depends on the state after a restart. */
    @Override
    public void onSnapshotSave(final SnapshotWriter writer, final Closure done) {
        done.run(Status.OK());
    }

    @Override
    public boolean onSnapshotLoad(final SnapshotReader reader) {
        return true;
    }
}
