/** An order book and its client. They work on buffers, so that an order allocates nothing. */
package orderbook;
