/**
 * Fault injection testing. {@code ./kodama verify} runs {@link io.kodama.verify.workload simulated
 * users} while it injects {@link io.kodama.verify.fault faults}, and then {@link
 * io.kodama.verify.check checks} the recorded {@link io.kodama.verify.history history}. {@code
 * ./kodama drill} {@linkplain io.kodama.verify.drill rehearses} disaster recovery.
 */
@NullMarked
package io.kodama.verify;

import org.jspecify.annotations.NullMarked;
