/**
 * The client's WebSocket (RFC 6455) on a blocking socket, with one virtual thread reading and one
 * writing.
 *
 * <p>It replaces the JDK's WebSocket to support many connections: several frames per write, pings
 * that never block the reader on the writer, a configurable local address, the status of a rejected
 * upgrade, and a few kilobytes of memory per connection.
 */
@NullMarked
package io.kodama.client.ws;

import org.jspecify.annotations.NullMarked;
