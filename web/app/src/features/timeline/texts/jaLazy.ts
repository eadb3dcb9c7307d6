import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "history.markRead": "既読にする",
  "history.date.week": "1週間前",
  "history.date.month": "1か月前",
  "history.date.start": "最初のメッセージ",
  "history.date.go": "移動",
  "history.date.none": "その日以降のメッセージはありません。",
  "history.expired": "このメッセージは保存期間を過ぎました。",
  "history.expired.replies": "スレッドの返信を表示",
};
