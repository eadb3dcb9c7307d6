/** The texts of the iframe, by browser language. */
const TRANSLATIONS = {
  en: {
    write: "Write a message",
    send: "Send",
    earlier: "Earlier messages",
    connecting: "Connecting …",
    offline: "No connection. What you write is sent as soon as there is one.",
    signedOut: "Sign in to take part.",
    missing: "This conversation is not here for you.",
    file: "File",
    refused: "Not sent",
  },
  ja: {
    write: "メッセージを入力",
    send: "送信",
    earlier: "前のメッセージ",
    connecting: "接続しています…",
    offline: "接続がありません。書いたものは、つながり次第送信されます。",
    signedOut: "参加するにはログインしてください。",
    missing: "この会話は表示できません。",
    file: "ファイル",
    refused: "送信できませんでした",
  },
} as const;

export const LANGUAGE = navigator.language.startsWith("ja") ? "ja" : "en";
export const texts = TRANSLATIONS[LANGUAGE];
