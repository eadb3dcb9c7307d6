package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.model.CodePoints;
import io.kodama.model.Message;
import org.jspecify.annotations.Nullable;

/** The notification texts of each language. */
enum NotificationTexts {
  EN(
      "New message",
      "%d new messages",
      "%s sent a message",
      "%s: %s",
      "%d new messages, %s",
      "%d new messages in %d rooms"),
  JA("新着メッセージ", "新着メッセージ %d件", "%sさんからのメッセージ", "%s: %s", "新着%d件 %s", "%2$d件の会話に新着メッセージ計%1$d件");

  /**
   * The maximum length of quoted content, in code points. A notification shows only a few lines.
   */
  private static final int MAX_QUOTE_LENGTH = 200;

  private final String one;
  private final String many;
  private final String from;
  private final String quoted;
  private final String manyWithNewest;
  private final String total;

  NotificationTexts(
      String one, String many, String from, String quoted, String manyWithNewest, String total) {
    this.one = one;
    this.many = many;
    this.from = from;
    this.quoted = quoted;
    this.manyWithNewest = manyWithNewest;
    this.total = total;
  }

  static NotificationTexts of(String language) {
    return language.equals("ja") ? JA : EN;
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
      newest = sender == null ? quote(content) : quoted.formatted(sender, quote(content));
    } else if (sender != null) {
      newest = from.formatted(sender);
    } else {
      return count == 1 ? one : many.formatted(count);
    }
    return count == 1 ? newest : manyWithNewest.formatted(count, newest);
  }

  private String filesSent(@Nullable String sender, int count) {
    if (this == JA) {
      return (sender == null ? "" : sender + "さんが") + "ファイルを送信しました";
    }
    return (sender == null ? "Sent " : sender + " sent ")
        + (count > 1 ? count + " files" : "a file");
  }

  String reminderTitle() {
    return this == JA ? "リマインダー" : "Reminder";
  }

  String incomingCall() {
    return this == JA ? "着信中" : "Incoming call";
  }

  String callStopped(StopReason reason) {
    return switch (reason) {
      case ANSWERED -> this == JA ? "通話に応答しました" : "Call answered";
      case DECLINED -> this == JA ? "着信を拒否しました" : "Call declined";
      case MISSED -> this == JA ? "不在着信" : "Missed call";
    };
  }

  String testTitle() {
    return this == JA ? "テスト通知" : "Test notification";
  }

  String testBody() {
    return this == JA ? "この端末で通知を受け取れます。" : "Notifications work on this device.";
  }

  /** Returns the summary of new messages in several rooms. */
  String total(int messages, int rooms) {
    return total.formatted(messages, rooms);
  }

  private static String quote(String content) {
    String line = content.strip().replaceAll("\\s+", " ");
    String quote = CodePoints.truncate(line, MAX_QUOTE_LENGTH);
    return quote.equals(line) ? line : quote + "…";
  }
}
