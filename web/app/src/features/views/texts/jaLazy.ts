import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "views.bot": "{name}（ボット）",
  "views.changed":
    "フォームが更新されたか、まだ送信中です。内容を確認してから送信し直してください。",
  "views.tabs": "このボットのタブ",
  "views.home": "ホーム",
  "views.messages": "メッセージ",
  "views.messages.unread": "メッセージ（未読{number}件）",
  "views.home.empty": "まだ何もありません",
  "views.home.empty.hint": "ボットが応答すると、ここに表示されます。",
  "views.readOnly": "このボットにはメッセージを送れません。",
};
