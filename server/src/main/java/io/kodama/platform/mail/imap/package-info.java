/** Reads a mailbox over IMAP. */
@NullMarked
package io.kodama.platform.mail.imap;

import org.jspecify.annotations.NullMarked;
