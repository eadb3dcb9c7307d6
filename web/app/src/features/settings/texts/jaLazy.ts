import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "settings.help": "ヘルプ",
  "settings.manual": "ユーザーガイド（英語）",
  "settings.display": "入力と表示",
  "settings.enter": "Enterキー",
  "settings.enter.sends": "送信",
  "settings.enter.breaks": "改行",
  "settings.account": "アカウント",
  "profile.edit": "プロフィールを編集",
  "profile.language.browser": "自動",
  "profile.theme": "外観",
  "profile.theme.system": "自動",
  "profile.theme.light": "ライト",
  "profile.theme.dark": "ダーク",
  "keys.title": "キーボードショートカット",
  "keys.onMessage": "メッセージの選択中（入力欄からShift+Tab）",
};
