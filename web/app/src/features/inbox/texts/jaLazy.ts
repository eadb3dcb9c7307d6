import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "inbox.mentions": "メンション",
  "inbox.mentions.none": "メンションはまだありません",
  "inbox.mentions.hint":
    "自分や所属グループへのメンション、@here、@allの付いたメッセージが届きます。",
  "inbox.threads": "スレッド",
  "inbox.threads.none": "フォロー中のスレッドはありません",
  "inbox.threads.hint": "自分が始めたり返信したりしたスレッドが並びます。",
  "inbox.markAllRead": "すべて既読にする",
  "inbox.marked": { other: "{count}件の会話を既読にしました" },
  "inbox.undo": "元に戻す",
  "inbox.undoFailed": "元に戻せませんでした。接続を確認して、もう一度お試しください。",
};
