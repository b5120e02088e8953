package io.balsa.tls;

import io.balsa.monitoring.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.PublicKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Provides an SSL context from PEM files. After the files have changed, it provides a new context. The files are checked when a connection
 * starts, at most once per second. If the new files are not usable, the previous context stays in use. This happens, for example, while only one
 * of the files has been replaced. The context also changes when an authority expires or becomes valid.
 *
 * <p>Threading: any thread.
 */
final class PemContexts implements Supplier<SSLContext> {
    private static final Logger LOGGER = Logs.named("io.balsa.tls");
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);

    private final PemFiles files;
    private final InstantSource clock;
    private PemFiles.Content content;
    private Authorities authorities;
    private SSLContext context;
    private @Nullable Instant expiry;
    /** The keys of the authorities that were once in the file, and are not now. Each read of a socket compares this list, mostly with itself. */
    private volatile List<PublicKey> removedKeys = List.of();

    private long checkedNs = System.nanoTime();
    private String reported = "";
    private Function<SSLContext, @Nullable String> flaws = any -> null;

    /** @throws IllegalArgumentException if the files are not usable */
    PemContexts(final PemFiles files) {
        this(files, InstantSource.system());
    }

    PemContexts(final PemFiles files, final InstantSource clock) {
        this.files = files;
        this.clock = clock;
        use(files.read());
    }

    /** Sets the check for new certificates. The function returns why a context does not work, or null if it works. */
    synchronized void checkWith(final Function<SSLContext, @Nullable String> check) {
        flaws = check;
    }

    @Override
    public synchronized SSLContext get() {
        final long nowNs = System.nanoTime();
        if (nowNs - checkedNs >= CHECK_NS) {
            checkedNs = nowNs;
            refresh();
        }
        return context;
    }

    /** Checks the files, and returns the {@link PemFiles#expiry} of the content in use. */
    synchronized Instant expiry() {
        final SSLContext unused = get();
        if (expiry == null) {
            expiry = files.expiry(content);
        }
        return expiry;
    }

    /** Does not block. */
    List<PublicKey> removedKeys() {
        return removedKeys;
    }

    /** Reads the files again, and checks the dates of the authorities. */
    synchronized void refresh() {
        // First, because an authority must also expire while the files are not usable.
        if (!authorities.at(clock.instant()).equals(authorities)) {
            use(content);
        }
        try {
            final PemFiles.Content current = files.read();
            if (!isSame(current, content)) {
                renew(current);
            }
        } catch (final IllegalArgumentException e) {
            final String reason = String.valueOf(e.getMessage());
            if (!reason.equals(reported)) {
                reported = reason;
                LOGGER.log(Level.WARNING, "new certificates are not usable, the previous ones stay in use: " + reason);
            }
        }
    }

    /**
     * Switches to the new files. The new list of certificate authorities is used even if the new certificate is rejected, because the
     * operator may have removed an authority whose key was stolen.
     */
    private void renew(final PemFiles.Content current) {
        try {
            check(current);
            useRenewed(current, "tls.certificate=" + files.certificate());
            reported = "";
        } catch (final IllegalArgumentException e) {
            final PemFiles.Content mixed =
                    new PemFiles.Content(content.certificate(), content.key(), current.authorities());
            // Use the new authorities with the old certificate, unless the authorities are in the same file as the
            // rejected certificate.
            if (!isSame(mixed, content) && !files.authorities().equals(files.certificate())) {
                useRenewed(mixed, "tls.authorities=" + files.authorities());
            }
            throw e;
        }
    }

    private void use(final PemFiles.Content newContent) {
        final Instant now = clock.instant();
        context = files.context(newContent, now);
        authorities = files.authoritiesAt(newContent, now);
        content = newContent;
        expiry = null;
        if (!authorities.outOfDate().isEmpty()) {
            LOGGER.log(Level.WARNING, authorities.complaint());
        }
    }

    private void useRenewed(final PemFiles.Content newContent, final String changed) {
        final Stream<PublicKey> before = Stream.concat(removedKeys.stream(), authorities.keys());
        use(newContent);
        final List<PublicKey> removed =
                before.filter(key -> authorities.keys().noneMatch(key::equals)).toList();
        removedKeys = removed.equals(removedKeys) ? removedKeys : removed;
        LOGGER.log(Level.INFO, "certificates renewed: " + changed);
    }

    /** @throws IllegalArgumentException if the new certificate does not work, although the previous certificate works */
    private void check(final PemFiles.Content current) {
        final SSLContext renewed = files.context(current, clock.instant());
        final String flaw = Arrays.equals(current.certificate(), content.certificate()) ? null : flaws.apply(renewed);
        if (flaw != null && flaws.apply(context) == null) {
            throw new IllegalArgumentException(flaw);
        }
    }

    private static boolean isSame(final PemFiles.Content one, final PemFiles.Content other) {
        return Arrays.equals(one.certificate(), other.certificate())
                && Arrays.equals(one.key(), other.key())
                && Arrays.equals(one.authorities(), other.authorities());
    }
}
