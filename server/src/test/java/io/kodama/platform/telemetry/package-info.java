@NullMarked
package io.kodama.platform.telemetry;

import org.jspecify.annotations.NullMarked;
