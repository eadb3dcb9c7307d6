package io.kodama.model.summary;

import static java.util.stream.Collectors.joining;

import io.kodama.model.Attachment;
import io.kodama.model.Mention;
import io.kodama.model.Mentions;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageText;
import io.kodama.model.Poll;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes a message in one line of plain text: its text, poll, forwarded text, voice messages and
 * file names. The web app's {@code content/summary.ts} implements the same rules, and {@code
 * docs/wire/summary.json} holds both to the same results. Thread-safe.
 *
 * @param displayNames the mentioned users that the reader may see
 * @param usersByName the users for {@link #usernamesIn}
 */
public record MessageSummary(
    Map<UserId, String> displayNames, Map<String, Optional<UserId>> usersByName) {

  /** Bounds the lookup for one message. A notification has room for far fewer names. */
  private static final int MAX_USERNAMES = 500;

  /** Returns the possible usernames in the texts for which a message stores no mentions. */
  public static List<String> usernamesIn(Message message) {
    return Stream.concat(pollOptions(message), Stream.of(message.extras().forwardedText()))
        .flatMap(text -> Mentions.findCandidates(text).stream())
        .flatMap(candidate -> candidate.names().stream().map(Mentions.Name::text))
        .filter(name -> !name.equals(Mentions.ALL))
        .limit(MAX_USERNAMES)
        .toList();
  }

  /** Returns the parts of the summary that users wrote, without labels. Mentions stay as typed. */
  public static List<String> textsOf(Message message) {
    MessageExtras extras = message.extras();
    if (message.isDeleted() || extras.call() != null || extras.streaming()) {
      return List.of();
    }
    String own = MessageText.isText(message.messageType()) ? message.ownText() : "";
    Stream<String> texts =
        Stream.concat(Stream.of(own, extras.forwardedText()), pollOptions(message))
            .filter(text -> !text.isEmpty())
            .map(text -> PlainText.of(text, List.of(), Map.of()));
    return Stream.concat(texts, message.allFiles().stream().map(Attachment::name)).toList();
  }

  /** Returns the summary. It omits the content of an application's own type, and may be empty. */
  public String of(Message message, Translator language) {
    MessageExtras extras = message.extras();
    if (message.isDeleted()) {
      return language.text(TextKey.SUMMARY_DELETED);
    }
    if (extras.call() != null) {
      return language.text(extras.isMissedCall() ? TextKey.CALL_MISSED : TextKey.CALL_ENDED);
    }
    if (extras.streaming()) {
      return language.text(TextKey.SUMMARY_WRITING);
    }
    String text =
        MessageText.isText(message.messageType())
            ? TextDirection.mark(plainOwnText(message), message.ownText())
            : "";
    String options = pollOptions(message).map(this::plain).collect(joining(" / "));
    String voiceMessages =
        message.allFiles().stream()
            .filter(Attachment::isVoiceMessage)
            .map(file -> language.text(TextKey.SUMMARY_VOICE, durationOf(file)))
            .collect(joining(" · "));
    List<String> files =
        message.allFiles().stream()
            .filter(file -> !file.isVoiceMessage())
            .map(Attachment::name)
            .toList();
    return join(
        options.isEmpty() ? text : labelled(language, TextKey.SUMMARY_POLL, join(text, options)),
        labelled(language, TextKey.SUMMARY_FORWARDED, plain(extras.forwardedText())),
        voiceMessages,
        labelled(
            language,
            files.size() == 1 ? TextKey.SUMMARY_FILE : TextKey.SUMMARY_FILES,
            String.join(", ", files)));
  }

  private String plainOwnText(Message message) {
    return message.extras().note() == null
        ? PlainText.of(message.ownText(), message.mentions(), displayNames)
        : PlainText.ofNote(message.ownText(), message.mentions(), displayNames);
  }

  private String plain(String markdown) {
    List<Mention> mentions = Mentions.resolve(Mentions.findCandidates(markdown), usersByName);
    return PlainText.of(markdown, mentions, displayNames);
  }

  private static Stream<String> pollOptions(Message message) {
    Poll poll = message.extras().poll();
    return poll == null ? Stream.empty() : poll.options().stream().map(Poll.Option::text);
  }

  /** Formats minutes and seconds, such as {@code 1:05}, but never {@code 0:00}. */
  private static String durationOf(Attachment voiceMessage) {
    long seconds = Math.max(1, (Objects.requireNonNull(voiceMessage.durationMs()) + 500) / 1000);
    return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
  }

  private static String labelled(Translator language, TextKey label, String text) {
    return text.isEmpty() ? "" : language.text(label, text);
  }

  private static String join(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(joining(" · "));
  }
}
