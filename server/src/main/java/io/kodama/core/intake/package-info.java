/**
 * The single path by which messages enter the system. {@link io.kodama.core.intake.Intake} checks
 * the rate limit, the content and the author's membership, sheds load while the store is behind,
 * appends the message to the ingest log and reports the outcome. The entry points (WebSocket, HTTP)
 * only translate requests into a {@link io.kodama.core.intake.MessageSubmission} and an {@link
 * io.kodama.core.intake.SubmissionOutcome} into a response. They have no validation rules.
 */
@NullMarked
package io.kodama.core.intake;

import org.jspecify.annotations.NullMarked;
