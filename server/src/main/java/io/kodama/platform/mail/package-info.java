/**
 * Email delivery. A {@link io.kodama.platform.mail.MailTransport} sends one {@link
 * io.kodama.platform.mail.Email} at a time to a mail server and returns the outcome. Calls block
 * and should run on virtual threads. The adapter is in {@code .smtp}.
 */
@NullMarked
package io.kodama.platform.mail;

import org.jspecify.annotations.NullMarked;
