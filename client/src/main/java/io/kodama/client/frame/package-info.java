/**
 * The frames of the wire protocol and their JSON codec, independent of any connection. All types
 * are immutable or stateless, and thread-safe.
 */
@NullMarked
package io.kodama.client.frame;

import org.jspecify.annotations.NullMarked;
