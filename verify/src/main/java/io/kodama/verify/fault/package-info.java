/**
 * Fault injection and recovery time measurement. A seed determines the {@link
 * io.kodama.verify.fault.FaultSchedule} of {@link io.kodama.verify.fault.Fault}s.
 */
@NullMarked
package io.kodama.verify.fault;

import org.jspecify.annotations.NullMarked;
