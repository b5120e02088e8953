package io.balsa.rocksdb;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.typed.Codec;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A state machine that a test calls in place of a node. */
class DrivenMachine extends RocksStateMachine {
    long index;
    Part part;
    private Consumer<Batch> next;

    DrivenMachine() {
        super(8 << 20);
    }

    DrivenMachine(final SharedDatabase database, final int groupId) {
        super(database, groupId);
    }

    static byte[] bytes(final String text) {
        return Codec.STRING.encode(text);
    }

    DrivenMachine openIn(final Path folder) throws IOException {
        index = open(Files.createDirectories(folder));
        return this;
    }

    void run(final Consumer<Batch> command) {
        next = command;
        apply(
                (CommittedCommand) Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {CommittedCommand.class},
                        (proxy, method, arguments) -> answer(method.getName(), arguments)),
                null);
    }

    private Object answer(final String method, final Object[] arguments) {
        if (method.equals("splitFiles")) {
            if ((int) arguments[0] < 0) {
                throw new CommandRejectedException("refused");
            }
            part = (Part) arguments[1];
        }
        return method.equals("index") ? (Object) (index + 1) : (Object) 0;
    }

    DrivenMachine put(final String... keys) {
        run(batch -> List.of(keys).forEach(key -> batch.put(bytes(key), bytes(key))));
        return this;
    }

    DrivenMachine write(final int newIndex) {
        index = newIndex;
        writeBatch(index, new UnsafeBuffer(new byte[newIndex]), 0, newIndex);
        return this;
    }

    List<String> keys() {
        final List<String> keys = new ArrayList<>();
        run(batch -> batch.scan(new byte[0], null, Integer.MAX_VALUE)
                .forEach(row -> keys.add(Codec.STRING.decode(row.getKey()))));
        return keys;
    }

    @Override
    protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        next.accept(batch);
    }

    @Override
    protected void query(
            final DirectBuffer query,
            final int offset,
            final int length,
            final StateReader state,
            final ResponseWriter response) {
        throw new UnsupportedOperationException();
    }
}
