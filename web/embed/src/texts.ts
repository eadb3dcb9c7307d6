/** The texts of the iframe, by browser language. */
const TRANSLATIONS = {
  en: {
    write: "Write a message",
    send: "Send",
    earlier: "Earlier messages",
    connecting: "Connecting…",
    offline: "You are offline. Your messages will be sent when you reconnect.",
    signedOut: "Sign in to join the conversation.",
    missing: "This conversation does not exist, or you are not a member.",
    file: "File",
    refused: "Not sent",
  },
  ja: {
    write: "メッセージを入力",
    send: "送信",
    earlier: "前のメッセージ",
    connecting: "接続しています…",
    offline: "オフラインです。メッセージは再接続後に送信されます。",
    signedOut: "参加するにはログインしてください。",
    missing: "この会話は表示できません。",
    file: "ファイル",
    refused: "送信できませんでした",
  },
} as const;

export const LANGUAGE = navigator.language.startsWith("ja") ? "ja" : "en";
export const texts = TRANSLATIONS[LANGUAGE];
