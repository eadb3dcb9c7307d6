/**
 * Outbound HTTP requests: connection limits, the egress policy and Standard Webhooks signatures.
 */
@NullMarked
package io.kodama.platform.outbound;

import org.jspecify.annotations.NullMarked;
