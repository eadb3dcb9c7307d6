/**
 * Metrics and tracing. {@link io.kodama.platform.telemetry.Metrics} is the only class that names
 * metrics. Other code calls its methods and does not depend on how they are stored.
 */
@NullMarked
package io.kodama.platform.telemetry;

import org.jspecify.annotations.NullMarked;
