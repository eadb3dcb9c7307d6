/** Email delivery over SMTP. */
@NullMarked
package io.kodama.platform.mail.smtp;

import org.jspecify.annotations.NullMarked;
