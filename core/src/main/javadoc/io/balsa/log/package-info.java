/** When the log of a node counts an entry as stored, and which resources the log uses. */
package io.balsa.log;
