/**
 * What only a host with many groups needs: their loops and turns, their creation and removal, and the calls of operators. It builds on
 * {@code io.balsa.node.host}. Start with {@code GroupHost}.
 */
@NullMarked
package io.balsa.node.groups;

import org.jspecify.annotations.NullMarked;
