import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "foryou.mentions": "メンション",
  "foryou.mentions.none": "メンションはまだありません",
  "foryou.mentions.hint":
    "自分や所属グループへのメンション、@here、@allの付いたメッセージが届きます。",
  "foryou.threads": "スレッド",
  "foryou.threads.none": "フォロー中のスレッドはありません",
  "foryou.threads.hint": "自分が始めたり返信したりしたスレッドが並びます。",
  "foryou.markAllRead": "すべて既読にする",
};
