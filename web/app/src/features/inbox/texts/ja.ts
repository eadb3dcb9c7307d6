import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "inbox.title": "受信トレイ",
  "inbox.new": { other: "自分あての新着{count}件" },
};
