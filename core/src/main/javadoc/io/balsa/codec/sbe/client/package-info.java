/** Constants of the client protocol: the changes of a cluster, and the values in the status of a node. */
package io.balsa.codec.sbe.client;
