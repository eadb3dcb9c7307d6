import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "search.title": "検索",
  "search.field": "メンバー・会話・メッセージを検索",
  "search.clear": "検索キーワードを消す",
};
