package io.kodama.feature.notifications.email;

import static io.kodama.platform.mail.EmailText.defuseLinks;

import io.kodama.core.rest.Api;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.email.MissedMessageQueue.MissedMessage;
import io.kodama.feature.notifications.push.DisplayNames;
import io.kodama.model.CodePoints;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.platform.mail.Email;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
   * Returns enough of a message for its quote, in which white space and mentions can get shorter.
   */
  static Message excerpt(Message message) {
    return message.excerpt(2 * MAX_QUOTE_LENGTH);
  }

  Email compose(
      String address, String language, String unsubscribeToken, List<MissedMessage> missed) {
    MissedMessageTexts texts = MissedMessageTexts.of(language);
    List<MissedMessage> listed =
        missed.stream()
            .sorted(Comparator.comparing(next -> next.message().messageId()))
            .limit(MAX_LISTED)
            .toList();
    DisplayNames names =
        DisplayNames.load(listed.stream().map(MissedMessage::message).toList(), users);
    List<String> paragraphs = new ArrayList<>();
    listed.forEach(next -> paragraphs.add(paragraph(next, names, texts)));
    if (missed.size() > listed.size()) {
      paragraphs.add(
          texts.more().formatted(missed.size() - listed.size()) + "\n" + publicUrl + "/");
    }
    String unsubscribeUrl =
        publicUrl + Api.BASE + EmailNotificationRoutes.UNSUBSCRIBE_PATH + unsubscribeToken;
    paragraphs.add("-- \n" + texts.footer() + "\n" + unsubscribeUrl + "\n");
    String team = plain(teamName.get());
    String subject =
        missed.size() == 1
            ? texts.subjectOne().formatted(team, plain(names.author(listed.getFirst().message())))
            : texts.subjectMany().formatted(team, missed.size());
    return new Email(address, team, subject, String.join("\n\n", paragraphs), unsubscribeUrl);
  }

  private String paragraph(MissedMessage missed, DisplayNames names, MissedMessageTexts texts) {
    Message message = missed.message();
    String author = plain(names.author(message));
    String room = missed.entry().roomName();
    String from = message.extras().isMissedCall() ? texts.missedCall() : texts.from();
    String heading =
        room == null ? from.formatted(author) : texts.fromInRoom().formatted(author, plain(room));
    String quote =
        includesText && message.messageType().equals(MessageText.DEFAULT_TYPE)
            ? "> " + plain(names.content(message)) + "\n"
            : "";
    String thread = missed.threadSeq() == null ? "" : "/thread/" + missed.threadSeq();
    return "%s\n%s%s/r/%s%s/%s"
        .formatted(heading, quote, publicUrl, message.roomId(), thread, message.seq());
  }

  /** Returns one short line without links, which cannot pass for a part of the email itself. */
  private static String plain(String text) {
    String line = text.replaceAll("[\\v\\p{Cntrl}]+", " ").strip();
    String start = CodePoints.truncate(line, MAX_QUOTE_LENGTH);
    return defuseLinks(start.equals(line) ? line : start + "…");
  }
}
