/** The smallest use of {@code RawNode}. It needs only {@code balsa-consensus}. */
package inmemory;
