package io.kodama.feature.mailbox.mime;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * A parsed email. Its attachments can be read until it is closed.
 *
 * @param markdown the body, to be posted through {@link EmailContent}
 * @param isShortened whether quoted history, hidden text, a remote image or the end of a very long
 *     text was removed
 * @param isDamaged whether a part is malformed or beyond the parser's limits
 * @param attachments including inline images and attached emails
 */
public record ReceivedEmail(
    EmailHeaders headers,
    String markdown,
    boolean isShortened,
    boolean isDamaged,
    List<EmailAttachment> attachments,
    Closeable file)
    implements Closeable {

  @Override
  public void close() throws IOException {
    file.close();
  }
}
