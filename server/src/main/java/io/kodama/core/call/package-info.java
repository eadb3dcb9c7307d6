/**
 * The ports between {@code feature.calls}, which stores the state of calls, and the gateways, which
 * send it to clients and relay WebRTC signals. Adapters: {@code .memory}, {@code .redis}.
 */
@NullMarked
package io.kodama.core.call;

import org.jspecify.annotations.NullMarked;
