package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.model.CodePoints;
import io.kodama.model.Message;
import io.kodama.model.i18n.TextKey;
import io.kodama.model.i18n.Translator;
import io.kodama.platform.i18n.Languages;
import org.jspecify.annotations.Nullable;

/** Writes the texts of notifications in one language. */
record NotificationTexts(Translator language) {

  /**
   * The maximum length of quoted content, in code points. A notification shows only a few lines.
   */
  private static final int MAX_QUOTE_LENGTH = 200;

  static NotificationTexts of(String language) {
    return new NotificationTexts(Languages.match(language));
  }

  /**
   * Describes the newest of {@code count} messages.
   *
   * @param sender its author; null in a direct room, where the title shows it
   * @param summary its summary; empty if it may not be included
   */
  String body(int count, @Nullable String sender, Message newest, String summary) {
    if (newest.extras().isMissedCall()) {
      return body(count, sender, callStopped(StopReason.MISSED));
    }
    if (summary.isEmpty() && newest.isFilesOnly()) {
      return body(count, null, filesSent(sender, newest.allFiles().size()));
    }
    return body(count, sender, summary.isEmpty() ? null : summary);
  }

  /**
   * @param sender the author of the newest message; null in a direct room, where the title shows it
   * @param content the message text; null if it may not be included
   */
  String body(int count, @Nullable String sender, @Nullable String content) {
    String newest;
    if (content != null) {
      newest =
          sender == null
              ? quote(content)
              : language.text(TextKey.PUSH_QUOTE, sender, quote(content));
    } else if (sender != null) {
      newest = language.text(TextKey.PUSH_FROM, sender);
    } else {
      return count == 1
          ? language.text(TextKey.PUSH_MESSAGE)
          : language.text(TextKey.PUSH_MESSAGES, count);
    }
    return count == 1 ? newest : language.text(TextKey.PUSH_NEWEST, count, newest);
  }

  private String filesSent(@Nullable String sender, int count) {
    if (sender == null) {
      return count > 1
          ? language.text(TextKey.PUSH_FILES, count)
          : language.text(TextKey.PUSH_FILE);
    }
    return count > 1
        ? language.text(TextKey.PUSH_FILES_FROM, sender, count)
        : language.text(TextKey.PUSH_FILE_FROM, sender);
  }

  String reminderTitle() {
    return language.text(TextKey.PUSH_REMINDER);
  }

  String incomingCall() {
    return language.text(TextKey.CALL_INCOMING);
  }

  String callStopped(StopReason reason) {
    return switch (reason) {
      case ANSWERED -> language.text(TextKey.CALL_ANSWERED);
      case DECLINED -> language.text(TextKey.CALL_DECLINED);
      case MISSED -> language.text(TextKey.CALL_MISSED);
    };
  }

  String testTitle() {
    return language.text(TextKey.PUSH_TEST_TITLE);
  }

  String testBody() {
    return language.text(TextKey.PUSH_TEST_BODY);
  }

  /** Returns the summary of new messages in several rooms. */
  String total(int messages, int rooms) {
    return language.text(TextKey.PUSH_TOTAL, messages, language.text(TextKey.PUSH_IN_ROOMS, rooms));
  }

  private static String quote(String content) {
    String line = content.strip().replaceAll("\\s+", " ");
    String quote = CodePoints.truncate(line, MAX_QUOTE_LENGTH);
    return quote.equals(line) ? line : quote + "…";
  }
}
