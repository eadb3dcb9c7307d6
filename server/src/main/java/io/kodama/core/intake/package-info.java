/**
 * The one way in for a message, whichever entrance it comes through: {@link
 * io.kodama.intake.Intake} checks its rate, its form and its author's membership, turns it away
 * while the store is behind, appends it to the ingest log and says what became of it. Entrances
 * (WebSocket, HTTP) translate their own words into a {@link io.kodama.intake.Submission} and an
 * {@link io.kodama.intake.Outcome} back into theirs, and have no rule of their own about what may
 * be sent.
 */
@NullMarked
package io.kodama.core.intake;

import org.jspecify.annotations.NullMarked;
