package io.balsa.etcd;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.balsa.etcd.call.Status;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A complete answer over HTTP.
 *
 * @param content the body; text is encoded as UTF-8
 */
record HttpPage(HttpResponseStatus status, String contentType, byte[] content) {
    static final String JSON = "application/json";

    private static final String TEXT = "text/plain; charset=utf-8";

    /** Creates a page from the parameters in its URL. Must not block. */
    interface Source {
        CompletionStage<HttpPage> get(Map<String, List<String>> query);
    }

    static HttpPage json(final String content) {
        return new HttpPage(HttpResponseStatus.OK, JSON, utf8(content));
    }

    static HttpPage text(final HttpResponseStatus status, final String content) {
        return new HttpPage(status, TEXT, utf8(content + "\n"));
    }

    /** Returns the error page for a failed call. */
    static HttpPage error(final Status status) {
        final String text = quoted(status.description() == null ? status.code().name() : status.description());
        final String json = "{\"error\":" + text + ",\"message\":" + text + ",\"code\":"
                + status.code().value() + "}";
        return new HttpPage(httpStatus(status.code()), JSON, utf8(json));
    }

    private static HttpResponseStatus httpStatus(final Status.Code code) {
        return switch (code) {
            case OK -> HttpResponseStatus.OK;
            case CANCELLED -> HttpResponseStatus.REQUEST_TIMEOUT;
            case INVALID_ARGUMENT, OUT_OF_RANGE -> HttpResponseStatus.BAD_REQUEST;
            case FAILED_PRECONDITION -> HttpResponseStatus.PRECONDITION_FAILED;
            case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case ALREADY_EXISTS, ABORTED -> HttpResponseStatus.CONFLICT;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            case UNKNOWN, INTERNAL, DATA_LOSS -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }

    static String quoted(final String text) {
        return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
    }

    static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
