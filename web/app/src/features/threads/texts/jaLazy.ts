import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "thread.label": "返信",
  "thread.back": "会話へ戻る",
  "thread.unread": { other: "新しい返信{count}件" },
  "thread.last": "最新 {time}",
  "thread.earlier": "前の返信",
  "thread.later": "続きの返信",
  "thread.latest": "最新の返信へ移動",
  "thread.expired": "このスレッドの最初のメッセージは表示できなくなりました。",
  "thread.follow": "このスレッドをフォロー",
  "thread.unfollow": "フォローをやめる",
};
