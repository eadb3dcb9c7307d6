import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "saved.none": "あとで見るメッセージはありません",
  "saved.hint": "「あとで」に保存したメッセージがここに表示されます。ほかの人には見えません。",
  "reminder.title": "リマインダー",
  "reminder.several": "リマインダー 1/{count}",
  "reminder.due": "{when}にリマインドしました",
  "reminder.change": "リマインダーを変更",
  "reminder.again": "もう一度リマインド",
  "reminder.dismiss": "リマインダーを閉じる",
};
