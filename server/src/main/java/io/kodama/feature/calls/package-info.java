/**
 * The state of calls: participants, ringing, TURN credentials, meeting links and the message at the
 * end. The gateways send this state to clients and relay their signals; see {@code core.call}.
 */
@NullMarked
package io.kodama.feature.calls;

import org.jspecify.annotations.NullMarked;
