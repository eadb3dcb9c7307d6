import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "saved.none": "あとで見るメッセージはありません",
  "saved.hint": "「あとで」に保存したメッセージがここに表示されます。ほかの人には見えません。",
};
