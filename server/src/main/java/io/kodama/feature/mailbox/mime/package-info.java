/**
 * Turns a raw email into what a channel shows, without a database or a network.
 *
 * <p>{@link io.kodama.feature.mailbox.mime.EmailParser} walks the MIME parts, converts their text
 * to Markdown and shortens the quoted history. {@link io.kodama.feature.mailbox.mime.EmailContent}
 * adds the sender and the subject.
 *
 * <p>Angus Mail parses and decodes, with {@link io.kodama.platform.mail.MimeProperties} and the
 * charsets of {@code META-INF/jakarta.charset.map}.
 */
@NullMarked
package io.kodama.feature.mailbox.mime;

import org.jspecify.annotations.NullMarked;
