/**
 * Port: e-mail. A {@link io.kodama.mail.Carrier} takes one {@link io.kodama.mail.Letter} after the
 * other to a mail server, and says what became of it; calls block and belong on virtual threads.
 * Adapter: {@code .smtp}.
 */
@NullMarked
package io.kodama.platform.mail;

import org.jspecify.annotations.NullMarked;
