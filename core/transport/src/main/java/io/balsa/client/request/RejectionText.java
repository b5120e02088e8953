package io.balsa.client.request;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reason with which a typed state machine rejects a command of a later version. It reads the version from the first two bytes, so raw
 * bytes get this reason, too. The nodes cannot explain that: the reason is replicated state, and must be the same in all releases.
 */
public final class RejectionText {
    private static final String START = "not all nodes can apply this command yet: neededVersion=";
    private static final Pattern VERSIONS = Pattern.compile(START + "(\\d{1,5}), versionInForce=(\\d{1,5});");

    /** An upgrade hardly skips so many versions, but the first two bytes of any text do. */
    private static final int UNLIKELY_STEP = 256;

    private RejectionText() {}

    public static String ofVersion(final int needed, final int inForce) {
        return START + needed + ", versionInForce=" + inForce + "; repeat it when all nodes are upgraded";
    }

    /** Returns the reason of any rejected command, as the caller should read it. */
    public static String explained(final String reason) {
        final Matcher versions = VERSIONS.matcher(reason);
        if (!versions.lookingAt()) {
            return reason;
        }
        return Integer.parseInt(versions.group(1)) - Integer.parseInt(versions.group(2)) < UNLIKELY_STEP
                ? reason + ", or send it with a TypedClient if it consists of raw bytes"
                : "a TypedStateMachine got raw bytes, it seems, and read the first two as a version: neededVersion="
                        + versions.group(1) + ", versionInForce=" + versions.group(2)
                        + "; send the command with new TypedClient<>(client, codecs). If you did, repeat it when all nodes are upgraded";
    }
}
