import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "search.title": "検索",
  "search.field": "メンバー・会話・メッセージを検索",
  "switcher.title": "会話へ移動",
  "switcher.recent": "最近の会話",
  "switcher.search": "メッセージを検索",
  "switcher.searchFor": "「{query}」をメッセージから検索",
  "search.clear": "検索キーワードを消す",
};
