import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  bot: "ボット",
  "presence.online": "オンライン",
  "presence.offline": "オフライン",
  "presence.deactivated": "利用停止中",
  "presence.removed": "削除済み",
  "presence.seen": "最終オンライン：{when}",
  "profile.signOut": "ログアウト",
  guest: "ゲスト",
  "user.unknown": "不明なユーザー",
};
