/**
 * Live event load: the same WebSocket subscribers run against Kodama and against other
 * publish/subscribe servers, each with its own protocol.
 */
@NullMarked
package io.kodama.bench.live;

import org.jspecify.annotations.NullMarked;
