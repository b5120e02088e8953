package io.balsa.client;

import org.agrona.DirectBuffer;

/**
 * Receives the result of each request of a {@link PipelinedClient}. It gets exactly one result for each accepted request, unless the client
 * is closed first. {@link BalsaClient#offerCommand} also accepts a handler; its Javadoc describes the differences.
 *
 * <p>The results of commands arrive in the order of the commands, also across a change of the leader. That includes refusals, rejections and
 * unknown outcomes: a result waits until all earlier commands have theirs, and therefore at most until they time out. The results of queries
 * have no order, neither among themselves nor with those of commands.
 *
 * <p>Threading: called by {@link PipelinedClient#poll()} on the thread that polls. The handler may offer requests and close the client, but
 * must not poll. Ownership: the buffer is borrowed until the method returns.
 */
public interface ReplyHandler {
    /**
     * Receives the result of a command.
     *
     * @param sequence the value that {@link PipelinedClient#offerCommand} returned
     * @param status {@link ResponseStatus#OK}: applied; the buffer holds the response. {@link ResponseStatus#REPLY_EVICTED} and
     *     {@link ResponseStatus#RESPONSE_TOO_LARGE}: applied, but there is no response. {@link ResponseStatus#OUTCOME_UNKNOWN}: may or may
     *     not have been applied. {@link ResponseStatus#QUERY_FAILED}: applied, but the state machine threw an exception; the buffer holds
     *     the reason as UTF-8, if there is one. Any other status: not applied
     * @param length number of bytes in the buffer; 0 unless the status is OK or QUERY_FAILED, or NOT_LEADER with the text of a leader that
     *     is too busy to answer in time
     */
    void onCommandReply(long sequence, ResponseStatus status, DirectBuffer buffer, int offset, int length);

    /**
     * Receives the result of a query.
     *
     * @param sequence the value that {@link PipelinedClient#offerQuery} returned; queries and commands are numbered separately
     * @param status {@link ResponseStatus#OK}: the buffer holds the response. {@link ResponseStatus#QUERY_FAILED} and
     *     {@link ResponseStatus#TOO_LARGE}: the buffer holds the reason as UTF-8. Any other status: no response
     * @param length number of bytes in the buffer
     */
    void onQueryReply(long sequence, ResponseStatus status, DirectBuffer buffer, int offset, int length);
}
