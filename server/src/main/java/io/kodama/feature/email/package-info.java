/**
 * Writes the letters that wait in the store, and has them carried to a mail server: {@link
 * io.kodama.mailer.Mailer}. No request waits for it.
 */
@NullMarked
package io.kodama.feature.email;

import org.jspecify.annotations.NullMarked;
