package io.kodama.feature.notifications.email;

import io.kodama.model.Message;

/** The texts of the email and of the unsubscribe page in one language. */
record MissedMessageTexts(
    String subjectOne,
    String subjectMany,
    String from,
    String fromInRoom,
    String missedCall,
    String file,
    String more,
    String footer,
    String question,
    String button,
    String unsubscribed) {
  private static final MissedMessageTexts EN =
      new MissedMessageTexts(
          "[%s] Unread message from %s",
          "[%s] %d unread messages",
          "%s sent you a message:",
          "%s mentioned you in %s:",
          "Missed call from %s:",
          "%s sent you a file:",
          "And %d more:",
          "To stop email about missed mentions and direct messages, open this link:",
          "Stop email about missed mentions and direct messages?",
          "Unsubscribe",
          "You are unsubscribed. You can turn email on again in your notification settings.");
  private static final MissedMessageTexts JA =
      new MissedMessageTexts(
          "[%s] %sさんからの未読メッセージ",
          "[%s] 未読メッセージ %d件",
          "%sさんからのメッセージ:",
          "%sさんが「%s」であなたをメンションしました:",
          "%sさんからの不在着信:",
          "%sさんからのファイル:",
          "ほか%d件:",
          "未読のメンションとダイレクトメッセージのメール通知を停止するには、次のリンクを開いてください。",
          "未読のメンションとダイレクトメッセージのメール通知を停止しますか？",
          "配信を停止",
          "メール通知を停止しました。通知の設定からいつでも再開できます。");

  static MissedMessageTexts of(String language) {
    return language.equals("ja") ? JA : EN;
  }

  /** Returns the format of the line above a direct message. */
  String directHeading(Message message) {
    if (message.extras().isMissedCall()) {
      return missedCall;
    }
    return message.isFilesOnly() ? file : from;
  }
}
