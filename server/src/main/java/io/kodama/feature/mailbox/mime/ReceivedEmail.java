package io.kodama.feature.mailbox.mime;

import java.util.List;

/**
 * A parsed email.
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
    List<EmailAttachment> attachments) {}
