/** Settings of a node's log. They define when an entry counts as stored, and which resources the log uses. */
package io.balsa.log;
