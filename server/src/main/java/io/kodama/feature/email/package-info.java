/**
 * Outgoing email: invitations, password resets and address verification. Email is queued in the
 * database and survives restarts and SMTP outages.
 */
@NullMarked
package io.kodama.feature.email;

import org.jspecify.annotations.NullMarked;
