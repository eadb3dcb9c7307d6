package io.kodama.feature.mailbox;

import static io.kodama.platform.mail.imap.ImapInbox.PROCESSED_FOLDER;

import io.kodama.feature.mailbox.mime.EmailContent;
import io.kodama.feature.mailbox.mime.ReceivedEmail;
import io.kodama.model.Attachment;
import io.kodama.model.MessageText;
import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;

/**
 * The messages for an email. The division depends only on the email, so that a second attempt
 * continues the first.
 *
 * @param isNotice whether it only reports an email that cannot be shown
 */
record EmailDraft(List<Part> parts, boolean isNotice, Translator language) {

  /** Leaves room in a message for the notices about ten attachments. */
  private static final int MAX_TEXT_BYTES = MessageText.MAX_OTHER_BYTES - (8 << 10);

  private static final int MAX_ATTACHMENTS = 99;

  /** One message. Those after the first are replies in its thread. */
  record Part(String text, List<EmailFiles.Source> files) {}

  static EmailDraft of(ReceivedEmail email, Path original, Translator language) {
    EmailContent content = EmailContent.of(email, MAX_TEXT_BYTES);
    int omitted = email.attachments().size() - MAX_ATTACHMENTS;
    List<String> notices = new ArrayList<>();
    if (email.isDamaged()) {
      notices.add(language.text(TextKey.MAILBOX_DAMAGED));
    }
    if (content.isCut()) {
      notices.add(language.text(TextKey.MAILBOX_CUT));
    }
    if (omitted > 0) {
      notices.add(language.text(TextKey.MAILBOX_FILES_OMITTED, omitted));
    }
    List<EmailFiles.Source> files = new ArrayList<>();
    if (email.isShortened() || !notices.isEmpty()) {
      files.add(new EmailFiles.Source("original.eml", () -> Files.newInputStream(original)));
    }
    email.attachments().stream()
        .limit(MAX_ATTACHMENTS)
        .forEach(file -> files.add(new EmailFiles.Source(file.name(), file::open)));

    List<String> texts = content.texts();
    List<List<EmailFiles.Source>> groups =
        files.stream().gather(Gatherers.windowFixed(Attachment.MAX_PER_MESSAGE)).toList();
    int count = Math.max(texts.size(), groups.size());
    if (count > 1) {
      notices.add(language.text(TextKey.MAILBOX_CONTINUED));
    }
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String text = i < texts.size() ? AddressTokens.mask(texts.get(i)) : "";
      parts.add(
          new Part(
              i == 0 ? withNotices(text, notices) : text,
              i < groups.size() ? groups.get(i) : List.of()));
    }
    return new EmailDraft(parts, false, language);
  }

  /**
   * @param email only its header
   */
  static EmailDraft tooLarge(ReceivedEmail email, long bytes, Translator language) {
    String header = AddressTokens.mask(EmailContent.of(email, MAX_TEXT_BYTES).texts().getFirst());
    String size = Math.ceilDiv(bytes, 1 << 20) + " MiB";
    return notice(
        withNotices(
            header, List.of(language.text(TextKey.MAILBOX_TOO_LARGE, size, PROCESSED_FOLDER))),
        language);
  }

  static EmailDraft unreadable(Translator language) {
    return notice(language.text(TextKey.MAILBOX_UNREADABLE, PROCESSED_FOLDER), language);
  }

  /** Quotes nothing from the email, because any part of it may be the cause. */
  static EmailDraft rejected(String reason, Translator language) {
    return notice(language.text(TextKey.MAILBOX_REJECTED, reason, PROCESSED_FOLDER), language);
  }

  private static EmailDraft notice(String text, Translator language) {
    return new EmailDraft(List.of(new Part(text, List.of())), true, language);
  }

  /** The email's body is a block quote, so it cannot imitate a notice. */
  static String withNotices(String text, List<String> notices) {
    return notices.isEmpty() ? text : (text + "\n\n" + String.join("\n", notices)).strip();
  }
}
