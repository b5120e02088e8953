package io.balsa.etcd;

import io.balsa.etcd.WatchMessages.WatchCreateRequest;
import io.balsa.etcd.WatchMessages.WatchRequest;
import io.balsa.etcd.WatchMessages.WatchResponse;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvException;
import io.balsa.kv.KvRange;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The watches of one client.
 *
 * <p>Threading: any thread; requests come from the client's thread, and changes come from the hub's thread.
 */
final class WatchStream implements ApiCall.Listener<WatchRequest> {
    /** Id in answers that do not refer to a single watch. */
    private static final long NO_WATCH = -1;
    /** The memory of a watch, or of a waiting request and its futures, without the keys and filters. */
    private static final int REQUEST_BYTES = 512;

    private final ApiCall<WatchResponse> call;
    private final StoreAccess access;
    private final ClientWatches source;
    private final LongSupplier revision;
    private final Headers headers;
    private final int maxResponseBytes;
    private final Consumer<WatchStream> onEnd;
    private final Map<Long, Watch> watches = new HashMap<>();
    private final Map<Watch, Integer> keptBytes = new HashMap<>();
    private long nextId;
    private boolean hasEnded;
    private boolean isProgressRequested;
    /** Completes when all earlier requests are executed. */
    private CompletionStage<?> last = CompletableFuture.completedFuture(null);

    /**
     * @param access access to the store, with the rights of the client
     * @param revision returns the newest revision of this node
     * @param onEnd called when the client has gone
     */
    WatchStream(
            final ApiCall<WatchResponse> call,
            final StoreAccess access,
            final ClientWatches source,
            final LongSupplier revision,
            final Headers headers,
            final int maxResponseBytes,
            final Consumer<WatchStream> onEnd) {
        this.call = call;
        this.access = access;
        this.source = source;
        this.revision = revision;
        this.headers = headers;
        this.maxResponseBytes = maxResponseBytes;
        this.onEnd = onEnd;
    }

    /** Lets all requests wait for a condition. If it fails, the stream ends. */
    synchronized void startAfter(final CompletionStage<?> condition) {
        last = condition.whenComplete((_, failure) -> {
            if (failure != null) {
                end(EtcdError.statusOf(failure));
            }
        });
    }

    @Override
    public synchronized void onRequest(final WatchRequest request) {
        final WatchCreateRequest created = request.createRequest();
        final int bytes = created == null ? REQUEST_BYTES : bytesOf(created);
        call.holdRequests(bytes);
        final CompletionStage<?> next = created == null
                ? last.thenRun(() -> execute(request))
                : last.thenCompose(done -> headers.told().applied()).thenCompose(done -> checkAndCreate(created));
        last = next.handle((done, failure) -> {
            call.releaseRequests(bytes);
            if (failure != null) {
                end(EtcdError.statusOf(failure));
            }
            return null;
        });
    }

    private static int bytesOf(final WatchCreateRequest request) {
        return REQUEST_BYTES
                + request.key().length
                + request.rangeEnd().length
                + Long.BYTES * request.filters().size();
    }

    /**
     * Checks the client's rights and creates a watch. Without a start revision, the watch starts when the request arrives, not when the
     * check ends. Otherwise it could miss a put that the client sends directly after the request.
     */
    private CompletionStage<?> checkAndCreate(final WatchCreateRequest request) {
        final long atArrival = revision.getAsLong();
        return refusal(request)
                .thenAccept(refusal ->
                        create(request, refusal, request.startRevision() == 0 ? atArrival : revision.getAsLong()));
    }

    private synchronized void execute(final WatchRequest request) {
        if (request.cancelRequest() != null) {
            cancel(request.cancelRequest().watchId());
        } else if (request.progressRequest() != null) {
            isProgressRequested = true;
            answerProgress();
        }
    }

    /** Returns the reason why the client may not watch a range, or an empty string. */
    private CompletionStage<String> refusal(final WatchCreateRequest request) {
        if (Math.max(request.key().length, request.rangeEnd().length) > KvRequestLayout.MAX_KEY_LENGTH) {
            return CompletableFuture.completedFuture(reason(EtcdError.REQUEST_TOO_LARGE.status()));
        }
        return ClientWatches.check(access, range(request))
                .thenApply(allowed -> "")
                .exceptionallyCompose(failure -> failure.getCause() instanceof KvException
                        ? CompletableFuture.completedFuture(reason(EtcdError.statusOf(failure)))
                        : CompletableFuture.failedFuture(failure));
    }

    /** Formats a gRPC status as the error text that etcd clients expect. */
    private static String reason(final Status status) {
        final String code = switch (status.code()) {
            case INVALID_ARGUMENT -> "InvalidArgument";
            case UNAUTHENTICATED -> "Unauthenticated";
            case PERMISSION_DENIED -> "PermissionDenied";
            case RESOURCE_EXHAUSTED -> "ResourceExhausted";
            default -> "Unknown";
        };
        return "rpc error: code = " + code + " desc = " + status.description();
    }

    private static KvRange range(final WatchCreateRequest request) {
        return Translation.range(request.key().length == 0 ? new byte[1] : request.key(), request.rangeEnd());
    }

    private synchronized void create(final WatchCreateRequest request, final String refusal, final long newest) {
        if (hasEnded) {
            return;
        }
        String error = refusal.isEmpty() ? check(request) : refusal;
        if (error.isEmpty() && !call.tryKeep(bytesOf(request))) {
            error = reason(EtcdError.TOO_MANY_REQUESTS.status());
        }
        if (!error.isEmpty()) {
            call.send(new WatchResponse(headers.at(newest), NO_WATCH, true, true, 0, error, false, List.of()));
            return;
        }
        final long id = request.watchId() == 0 ? freeId() : request.watchId();
        call.send(new WatchResponse(headers.at(newest), id, true, false, 0, "", false, List.of()));
        final long first = request.startRevision() == 0 ? newest + 1 : request.startRevision();
        final Watch watch = new Watch(this, id, request, maxResponseBytes);
        watch.onKnown(first - 1);
        watches.put(id, watch);
        keptBytes.put(watch, bytesOf(request));
        watch.start(source.watch(call.token(), range(request), first, request.prevKv(), first > newest, watch));
    }

    private String check(final WatchCreateRequest request) {
        if (request.startRevision() < 0) {
            return String.valueOf(EtcdError.COMPACTED.status().description());
        }
        if (request.rangeEnd().length > 0
                && !(request.rangeEnd().length == 1 && request.rangeEnd()[0] == 0)
                && Arrays.compareUnsigned(request.key(), request.rangeEnd()) >= 0) {
            return "mvcc: watcher range is empty";
        }
        return request.watchId() != 0 && watches.containsKey(request.watchId())
                ? "mvcc: duplicate watch ID provided on the WatchStream"
                : "";
    }

    private long freeId() {
        while (watches.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void cancel(final long id) {
        final Watch watch = watches.get(id);
        if (watch != null) {
            cancel(watch, 0, "");
        }
    }

    private void cancel(final Watch watch, final long compactedRevision, final String reason) {
        if (watches.remove(watch.id(), watch)) {
            close(watch);
            call.send(new WatchResponse(
                    headers.at(revision.getAsLong()),
                    watch.id(),
                    false,
                    true,
                    compactedRevision,
                    reason,
                    false,
                    List.of()));
        }
    }

    private void close(final Watch watch) {
        call.releaseKept(Objects.requireNonNull(keptBytes.remove(watch)));
        watch.close();
    }

    /**
     * Answers a waiting progress request. The client applies the reported revision to all watches of the stream. So the answer is delayed
     * while the client already knows a higher revision for any watch.
     */
    synchronized void answerProgress() {
        if (isProgressRequested) {
            isProgressRequested = !trySendProgress(NO_WATCH, watches.values());
        }
    }

    /**
     * Sends a progress notice with the revision that all given watches have reached. Returns false, and sends nothing, if the client
     * already knows a higher revision for one of these watches.
     */
    private boolean trySendProgress(final long id, final Collection<Watch> receivers) {
        // A watch may start at a future revision, so limit the result to the newest revision of this node.
        final long progress = receivers.stream().mapToLong(Watch::revision).reduce(revision.getAsLong(), Math::min);
        if (!receivers.stream().allMatch(watch -> watch.allowsProgress(progress))) {
            return false;
        }
        receivers.forEach(watch -> watch.onKnown(progress));
        call.send(new WatchResponse(headers.at(progress), id, false, false, 0, "", false, List.of()));
        return true;
    }

    /**
     * Sends changes of a watch.
     *
     * @param lastRevision revision of the last event
     * @param bytes total length of the keys and values in the events
     * @return false if the client does not read fast enough
     */
    synchronized boolean send(
            final Watch watch, final List<WatchResponse> responses, final long lastRevision, final long bytes) {
        if (watches.get(watch.id()) != watch) {
            return true;
        }
        if (!call.isReady(bytes)) {
            return false;
        }
        watch.onKnown(lastRevision);
        responses.forEach(call::send);
        return true;
    }

    /** Ends a watch because a compaction has deleted changes that it has not received yet. */
    synchronized void end(final Watch watch, final long compactedRevision) {
        cancel(watch, compactedRevision, "");
    }

    /** Ends a watch whose range the client may no longer read. Any other reason, such as the end of the login, ends the whole stream. */
    synchronized void refuse(final Watch watch, final Status status) {
        if (status.code() == Status.Code.PERMISSION_DENIED) {
            cancel(watch, 0, reason(status));
        } else {
            end(status);
        }
    }

    boolean isReady() {
        return call.isReady(0);
    }

    Headers headers() {
        return headers;
    }

    /** Sends a progress notice for each idle watch that has requested notices. */
    synchronized void notifyProgress() {
        watches.forEach((id, watch) -> {
            if (watch.isProgressDue()) {
                trySendProgress(id, List.of(watch));
            }
        });
    }

    @Override
    public void onLastRequest() {
        // Nothing to do: the watches continue until the client ends the call.
    }

    @Override
    public synchronized void onReady() {
        watches.values().forEach(Watch::resume);
    }

    @Override
    public void onCancel() {
        end(Status.CANCELLED);
    }

    private synchronized void end(final Status status) {
        hasEnded = true;
        onEnd.accept(this);
        watches.values().forEach(this::close);
        watches.clear();
        call.end(status);
    }
}
