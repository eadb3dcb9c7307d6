import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "thread.replies": { other: "返信{count}件" },
  "thread.title": "スレッド",
};
