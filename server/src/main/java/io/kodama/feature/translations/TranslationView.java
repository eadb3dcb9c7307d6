package io.kodama.feature.translations;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.ApiException;
import io.kodama.feature.translations.MaskedText.Restored;
import io.kodama.feature.translations.TextResult.Translated;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The translation of one message, as the API returns it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record TranslationView(
    long seq,
    @Nullable Long rev,
    String status,
    @Nullable String sourceLanguage,
    @Nullable String content,
    List<MentionView> mentions,
    List<MentionView> groupMentions,
    @Nullable String forwardedContent,
    List<String> pollOptions,
    @Nullable ErrorView error) {

  /** A mention of a user, a group or the online members, with offsets in code points. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record MentionView(
      int from,
      int to,
      @Nullable UserId userId,
      @Nullable String groupId,
      @Nullable Boolean here) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ErrorView(String error, @Nullable String reason) {}

  static TranslationView pending(Message message) {
    return withoutText(message, "pending", null);
  }

  static TranslationView failed(Message message, ApiException problem) {
    ErrorReason reason = problem.reason();
    return withoutText(
        message,
        "failed",
        new ErrorView(problem.detail(), reason == null ? null : reason.wireName()));
  }

  /**
   * @param results one for each {@link SourceText} of the message
   */
  static TranslationView of(Message message, List<TextResult> results) {
    if (results.contains(new TextResult.Unfaithful())) {
      return withoutText(message, "unfaithful", null);
    }
    List<Translated> translated =
        results.stream().filter(Translated.class::isInstance).map(Translated.class::cast).toList();
    if (translated.isEmpty()) {
      return withoutText(message, "same_language", null);
    }
    Restored own = results.get(SourceText.OWN) instanceof Translated text ? text.restored() : null;
    List<MentionView> mentions = own == null ? List.of() : movedMentions(message, own);
    int users = Math.min(mentions.size(), message.mentions().size());
    return new TranslationView(
        message.seq(),
        revOf(message),
        "translated",
        translated.getFirst().sourceLanguage(),
        textOf(results.get(SourceText.OWN)),
        mentions.subList(0, users),
        mentions.subList(users, mentions.size()),
        textOf(results.get(SourceText.FORWARDED)),
        pollOptions(SourceText.of(message), results),
        null);
  }

  /** Returns the user mentions, followed by the group mentions. */
  private static List<MentionView> movedMentions(Message message, Restored own) {
    List<MentionView> moved = new ArrayList<>();
    for (Mention mention : message.mentions()) {
      int from = own.text().codePointCount(0, own.mentionOffsets().get(moved.size()));
      int to = from + mention.to() - mention.from();
      moved.add(new MentionView(from, to, mention.userId(), null, null));
    }
    for (GroupMention mention : message.extras().groupMentions()) {
      int from = own.text().codePointCount(0, own.mentionOffsets().get(moved.size()));
      int to = from + mention.to() - mention.from();
      moved.add(
          mention.groupId() == GroupMention.HERE
              ? new MentionView(from, to, null, null, true)
              : new MentionView(from, to, null, Long.toString(mention.groupId()), null));
    }
    return moved;
  }

  private static List<String> pollOptions(List<SourceText> texts, List<TextResult> results) {
    return IntStream.range(SourceText.FIRST_OPTION, texts.size())
        .mapToObj(i -> Objects.requireNonNullElse(textOf(results.get(i)), texts.get(i).text()))
        .toList();
  }

  private static @Nullable String textOf(TextResult result) {
    return result instanceof Translated translated ? translated.restored().text() : null;
  }

  private static TranslationView withoutText(
      Message message, String status, @Nullable ErrorView error) {
    return new TranslationView(
        message.seq(),
        revOf(message),
        status,
        null,
        null,
        List.of(),
        List.of(),
        null,
        List.of(),
        error);
  }

  private static @Nullable Long revOf(Message message) {
    return message.revision().rev() == 0 ? null : message.revision().rev();
  }
}
