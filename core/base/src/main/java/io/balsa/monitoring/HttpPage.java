package io.balsa.monitoring;

/**
 * The answer to an HTTP request.
 *
 * @param status status code, for example 200
 * @param mediaType media type of the text
 * @param text the content
 */
public record HttpPage(int status, String mediaType, String text) {
    private static final String PLAIN_TEXT = "text/plain; charset=utf-8";

    /** Returns a page of plain text. */
    public static HttpPage plain(final int status, final String text) {
        return new HttpPage(status, PLAIN_TEXT, text + "\n");
    }

    /** Returns the standard text for the status code. */
    String reason() {
        return switch (status) {
            case 200 -> "OK";
            case 400 -> "Bad Request";
            case 404 -> "Not Found";
            case 405 -> "Method Not Allowed";
            case 500 -> "Internal Server Error";
            case 503 -> "Service Unavailable";
            default -> "Status";
        };
    }
}
