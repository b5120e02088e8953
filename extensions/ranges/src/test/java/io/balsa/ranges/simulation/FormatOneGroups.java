package io.balsa.ranges.simulation;

import io.balsa.ranges.client.Groups;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Page;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Makes a client look like one of the release with format 1: it cuts the later fields off all requests and answers. */
record FormatOneGroups(Groups groups) implements Groups {
    @Override
    public CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
        return send(groupId, command, groups::command);
    }

    @Override
    public CompletableFuture<byte[]> query(final int groupId, final byte[] query) {
        return send(groupId, query, groups::query);
    }

    private static CompletableFuture<byte[]> send(
            final int groupId,
            final byte[] request,
            final BiFunction<Integer, byte[], CompletableFuture<byte[]>> sender) {
        final In in = new In(request);
        if (groupId == Route.REGISTER_GROUP) {
            final RegisterOperation operation = RegisterOperation.read(in);
            final Out cut = cut(operation, in);
            return sender.apply(groupId, cut == null ? request : cut.toBytes())
                    .thenApply(answer -> cutAnswer(operation, new In(answer)).toBytes());
        }
        final RangeOperation operation = RangeOperation.read(in);
        final Out cut = cut(operation, in);
        return sender.apply(groupId, cut == null ? request : cut.toBytes()).thenApply(answer -> {
            final In body = new In(answer);
            if (Status.read(body) != Status.OK || operation != RangeOperation.READ) {
                return answer;
            }
            final Page page = Page.read(body);
            return Out.of(Status.OK)
                    .span(page.covered())
                    .entries(page.entries())
                    .toBytes();
        });
    }

    private static Out cut(final RegisterOperation operation, final In in) {
        final Out out = Out.of(operation);
        if (operation == RegisterOperation.PIN) {
            out.number(in.number());
            return in.flag() ? out.flag(true).number(in.number()) : out.flag(false);
        }
        return operation == RegisterOperation.COMMIT
                ? out.id(in.id()).list(in.list(In::span), Out::span).list(in.list(In::id), Out::id)
                : null;
    }

    private static Out cutAnswer(final RegisterOperation operation, final In in) {
        final Out out = new Out();
        return switch (operation) {
            case VERSION, COMMIT, SETTLE -> out.number(in.number());
            case COMMITTED -> out.list(in.list(In::id), Out::id);
            case ROUTES -> out.list(in.list(Route::read), (to, route) -> route.writeTo(to));
            case PIN -> out.flag(in.flag()).number(in.number());
            default -> out;
        };
    }

    private static Out cut(final RangeOperation operation, final In in) {
        final Out out = Out.of(operation);
        return switch (operation) {
            case PREPARE -> Lock.read(in).writeTo(out);
            case FINISH -> out.id(in.id()).number(in.number()).span(in.span());
            case READ -> {
                final Read read = Read.read(in);
                out.span(read.span())
                        .flag(read.isBackward())
                        .number(read.limit())
                        .number(read.version())
                        .flag(read.committed() != null);
                yield read.committed() == null ? out : out.list(read.committed().keySet(), Out::id);
            }
            default -> null;
        };
    }

    @Override
    public void forget(final int groupId) {
        groups.forget(groupId);
    }

    @Override
    public CompletableFuture<Void> pause(final long durationNs) {
        return groups.pause(durationNs);
    }

    @Override
    public long timeoutNs() {
        return groups.timeoutNs();
    }

    @Override
    public long nanoTime() {
        return groups.nanoTime();
    }

    @Override
    public long random() {
        return groups.random();
    }
}
