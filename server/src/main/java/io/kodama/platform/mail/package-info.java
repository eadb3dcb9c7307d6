/**
 * Email delivery. A {@link io.kodama.mail.Carrier} sends one {@link io.kodama.mail.Letter} at a
 * time to a mail server and returns the outcome. Calls block and should run on virtual threads. The
 * adapter is in {@code .smtp}.
 */
@NullMarked
package io.kodama.platform.mail;

import org.jspecify.annotations.NullMarked;
