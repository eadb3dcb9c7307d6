/**
 * Turns a raw email into what a channel shows, without a database or a network.
 *
 * <p>{@link io.kodama.feature.mailbox.mime.EmailParser} walks the MIME parts, converts their text
 * to Markdown and shortens the quoted history. {@link io.kodama.feature.mailbox.mime.EmailContent}
 * adds the sender and the subject.
 *
 * <p>Angus Mail decodes transfer encodings and addresses. Its {@code MimeMessage} is not used: it
 * limits neither headers nor parts, and only JVM-wide properties, which outgoing email shares, make
 * it accept common violations of the standard.
 */
@NullMarked
package io.kodama.feature.mailbox.mime;

import org.jspecify.annotations.NullMarked;
