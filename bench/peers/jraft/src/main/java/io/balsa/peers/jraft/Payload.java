package io.balsa.peers.jraft;

import com.alipay.remoting.CustomSerializer;
import com.alipay.remoting.CustomSerializerManager;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.rpc.RequestCommand;
import com.alipay.remoting.rpc.ResponseCommand;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.remoting.rpc.protocol.RpcResponseCommand;
import java.io.Serializable;

/**
 * The bytes of a command or an answer. JRaft's remoting sends objects. This class registers a serializer that sends the bytes unchanged.
 */
final class Payload implements Serializable {
    /** The name under which a node registers its handler for payloads. */
    static final String NAME = registered();

    private final byte[] bytes;

    Payload(final byte[] bytes) {
        this.bytes = bytes;
    }

    private static String registered() {
        final String name = Payload.class.getName();
        CustomSerializerManager.registerCustomSerializer(name, new PlainBytes());
        return name;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Sends the bytes without copying them or adding other bytes. */
    private static final class PlainBytes implements CustomSerializer {
        @Override
        public <T extends RequestCommand> boolean serializeHeader(final T request, final InvokeContext context) {
            return false;
        }

        @Override
        public <T extends ResponseCommand> boolean serializeHeader(final T response) {
            return false;
        }

        @Override
        public <T extends RequestCommand> boolean deserializeHeader(final T request) {
            return false;
        }

        @Override
        public <T extends ResponseCommand> boolean deserializeHeader(final T response, final InvokeContext context) {
            return false;
        }

        @Override
        public <T extends RequestCommand> boolean serializeContent(final T request, final InvokeContext context) {
            final RpcRequestCommand command = (RpcRequestCommand) request;
            command.setContent(((Payload) command.getRequestObject()).bytes);
            return true;
        }

        @Override
        public <T extends ResponseCommand> boolean serializeContent(final T response) {
            final RpcResponseCommand command = (RpcResponseCommand) response;
            command.setContent(((Payload) command.getResponseObject()).bytes);
            return true;
        }

        @Override
        public <T extends RequestCommand> boolean deserializeContent(final T request) {
            final RpcRequestCommand command = (RpcRequestCommand) request;
            command.setRequestObject(new Payload(command.getContent()));
            return true;
        }

        @Override
        public <T extends ResponseCommand> boolean deserializeContent(final T response, final InvokeContext context) {
            final RpcResponseCommand command = (RpcResponseCommand) response;
            command.setResponseObject(new Payload(command.getContent()));
            return true;
        }
    }
}
