package io.balsa.link;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host names of members on separate threads. A name server that does not answer blocks its caller for seconds. A blocked
 * client would delay requests that another member could serve. A blocked leader would lose its leadership.
 *
 * <p>Java caches the address of a name for 30 seconds, and a library must not change this JVM-wide setting. But a member may come back with
 * a new address. So after a failed connection, this class changes which letters of the name are in upper case (its <em>spelling</em>).
 * Java's cache does not contain the new spelling, so Java asks the name server again. The spelling changes once per second, to limit the
 * load on the name server.
 *
 * <p>Threading: one owner; the lookup threads notify the owner of results.
 */
public final class MemberLookup {
    /**
     * Number of spellings (variants in upper and lower case) per host name, a power of two. The limit keeps Java's cache small if an
     * application tells Java to cache every name forever.
     */
    static final int MAX_SPELLINGS = 1024;

    private final Function<MemberAddress, List<InetSocketAddress>> resolver;
    private final Runnable onDone;
    private final Executor threads;
    private final Map<MemberAddress, CompletableFuture<List<InetSocketAddress>>> lookups = new HashMap<>();
    /** For each member whose last connection failed, the spelling of its host name for the next lookup. */
    private final Map<MemberAddress, MemberAddress> spellings = new HashMap<>();

    /**
     * Creates a lookup.
     *
     * @param resolver resolves a name; may block
     * @param onDone called by another thread when a result may be available
     */
    public MemberLookup(final Function<MemberAddress, List<InetSocketAddress>> resolver, final Runnable onDone) {
        this(resolver, onDone, MemberLookup::startThread);
    }

    /** Creates a lookup that uses the given threads. */
    MemberLookup(
            final Function<MemberAddress, List<InetSocketAddress>> resolver,
            final Runnable onDone,
            final Executor threads) {
        this.resolver = resolver;
        this.onDone = onDone;
        this.threads = threads;
    }

    /** Returns the addresses of a member, or null while the lookup runs. A result is returned only once, because it may change. */
    public @Nullable List<InetSocketAddress> find(final MemberAddress member) {
        if (member.isNumeric()) {
            return resolver.apply(member);
        }
        final CompletableFuture<List<InetSocketAddress>> lookup = lookups.computeIfAbsent(member, this::begin);
        if (!lookup.isDone()) {
            return null;
        }
        lookups.remove(member);
        return lookup.join();
    }

    /**
     * Called when a connection to a member has failed. The next lookup must bypass the cache, because the member may have a new address.
     */
    public void onFailed(final MemberAddress member, final long nowNs) {
        if (!member.isNumeric()) {
            final long second = TimeUnit.NANOSECONDS.toSeconds(nowNs);
            spellings.put(member, member.spelled(second & (MAX_SPELLINGS - 1)));
        }
    }

    private CompletableFuture<List<InetSocketAddress>> begin(final MemberAddress member) {
        final MemberAddress spelled = spellings.remove(member);
        final CompletableFuture<List<InetSocketAddress>> lookup = new CompletableFuture<>();
        final List<InetSocketAddress> unknown =
                List.of(InetSocketAddress.createUnresolved(member.host(), member.port()));
        try {
            threads.execute(() -> {
                try {
                    lookup.complete(resolve(member, spelled == null ? member : spelled));
                } finally {
                    // If the resolver has thrown, report an unknown host, so that the caller tries again later. If the
                    // lookup already has a result, this call has no effect.
                    lookup.complete(unknown);
                    onDone.run();
                }
            });
        } catch (final OutOfMemoryError e) {
            // The system cannot start another thread now. Report an unknown host, so that the caller tries again later.
            lookup.complete(unknown);
        }
        return lookup;
    }

    /**
     * Resolves a name. If the changed spelling is not found, tries the original name, because the hosts file is case-sensitive on some
     * systems.
     */
    private List<InetSocketAddress> resolve(final MemberAddress member, final MemberAddress spelled) {
        final List<InetSocketAddress> found = resolver.apply(spelled);
        return found.get(0).isUnresolved() && !spelled.equals(member) ? resolver.apply(member) : found;
    }

    private static void startThread(final Runnable work) {
        final Thread thread = new Thread(work, "balsa-resolver");
        thread.setDaemon(true);
        thread.start();
    }
}
