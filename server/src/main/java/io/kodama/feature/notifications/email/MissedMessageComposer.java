package io.kodama.feature.notifications.email;

import static io.kodama.platform.mail.EmailText.defuseLinks;

import io.kodama.core.rest.Api;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.email.MissedMessageQueue.Entry;
import io.kodama.feature.notifications.email.MissedMessageQueue.MissedMessage;
import io.kodama.feature.notifications.email.MissedMessageQueue.RecipientLease;
import io.kodama.feature.notifications.push.MessageSummaries;
import io.kodama.model.CodePoints;
import io.kodama.model.Message;
import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.mail.Email;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Writes the email for missed messages.
 *
 * @param publicUrl the base URL of links
 */
public record MissedMessageComposer(
    UserStore users, Supplier<String> teamName, String publicUrl, boolean includesText) {
  private static final int MAX_LISTED = 20;
  private static final int MAX_QUOTE_LENGTH = 300;

  /**
   * @param paused the rooms in which a paused series has passed to the recipient
   * @param read returns the whole message, or empty if it has been deleted meanwhile
   */
  Email compose(
      RecipientLease recipient,
      String address,
      String language,
      List<MissedMessage> missed,
      List<Entry> paused,
      Function<Message, Optional<Message>> read) {
    Translator texts = Languages.match(language);
    List<MissedMessage> listed =
        missed.stream()
            .sorted(Comparator.comparing(next -> next.message().messageId()))
            .limit(MAX_LISTED)
            .map(next -> next.with(read.apply(next.message()).orElseGet(next.message()::deleted)))
            .toList();
    MessageSummaries summaries =
        MessageSummaries.load(
            listed.stream().map(MissedMessage::message).toList(), List.of(recipient.user()), users);
    List<String> paragraphs = new ArrayList<>();
    String pausedTitle = texts.text(TextKey.SERIES_PAUSED);
    paused.forEach(entry -> paragraphs.add(paragraph(entry, pausedTitle)));
    for (MissedMessage next : listed) {
      Message message = next.message();
      boolean isQuoted = includesText && !message.extras().isMissedCall();
      String summary = isQuoted ? summaries.of(message, recipient.user(), language) : "";
      String author = plain(summaries.author(message));
      String heading =
          noticeTitle(next, recipient, texts)
              .map(title -> texts.text(TextKey.MISSED_REQUEST, title, author))
              .orElseGet(() -> heading(next, author, texts));
      paragraphs.add(paragraph(next, heading, summary));
    }
    if (missed.size() > listed.size()) {
      paragraphs.add(
          texts.text(TextKey.MISSED_MORE, missed.size() - listed.size()) + "\n" + publicUrl + "/");
    }
    String unsubscribeUrl =
        publicUrl
            + Api.BASE
            + EmailNotificationRoutes.UNSUBSCRIBE_PATH
            + recipient.unsubscribeToken();
    paragraphs.add("-- \n" + texts.text(TextKey.MISSED_FOOTER) + "\n" + unsubscribeUrl + "\n");
    String team = plain(teamName.get());
    String subject =
        switch (missed.size()) {
          case 0 -> texts.text(TextKey.MISSED_SUBJECT_REQUEST, team, pausedTitle);
          case 1 -> {
            String author = plain(summaries.author(listed.getFirst().message()));
            yield noticeTitle(listed.getFirst(), recipient, texts)
                .map(title -> texts.text(TextKey.MISSED_SUBJECT_REQUEST, team, title))
                .orElseGet(() -> texts.text(TextKey.MISSED_SUBJECT_FROM, team, author));
          }
          default -> texts.text(TextKey.MISSED_SUBJECT_COUNT, team, missed.size());
        };
    return new Email(address, team, subject, String.join("\n\n", paragraphs), unsubscribeUrl);
  }

  private static Optional<String> noticeTitle(
      MissedMessage missed, RecipientLease recipient, Translator texts) {
    return Optional.ofNullable(missed.entry().notice())
        .flatMap(notice -> notice.title(missed.message(), recipient.user()))
        .map(texts::text);
  }

  private static String heading(MissedMessage missed, String author, Translator texts) {
    String room = missed.entry().roomName();
    return room == null
        ? texts.text(directHeading(missed.message()), author)
        : texts.text(TextKey.MISSED_MENTION, author, plain(room));
  }

  private String paragraph(MissedMessage missed, String heading, String summary) {
    Message message = missed.message();
    String quote = summary.isEmpty() ? "" : "> " + plain(summary) + "\n";
    String thread = missed.threadSeq() == null ? "" : "/thread/" + missed.threadSeq();
    return "%s\n%s%s/r/%s%s/%s"
        .formatted(heading, quote, publicUrl, message.roomId(), thread, message.seq());
  }

  private String paragraph(Entry entry, String heading) {
    String room = entry.roomName() == null ? "" : plain(entry.roomName()) + "\n";
    return "%s\n%s%s/r/%s".formatted(heading, room, publicUrl, entry.range().roomId());
  }

  private static TextKey directHeading(Message message) {
    if (message.extras().isMissedCall()) {
      return TextKey.MISSED_CALL;
    }
    return message.isFilesOnly() ? TextKey.MISSED_FILE : TextKey.MISSED_MESSAGE;
  }

  /** Returns one short line without links, which cannot pass for a part of the email itself. */
  private static String plain(String text) {
    String line = text.replaceAll("[\\v\\p{Cntrl}]+", " ").strip();
    String start = CodePoints.truncate(line, MAX_QUOTE_LENGTH);
    return defuseLinks(start.equals(line) ? line : start + "…");
  }
}
