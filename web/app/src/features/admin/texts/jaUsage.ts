import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enUsage";

export const texts: Translated<typeof english> = {
  "statistics.period": "期間",
  "statistics.days": "{count}日",
  "statistics.date": "日付",
  "statistics.activeUsers": "アクティブユーザー",
  "statistics.messages": "メッセージ",
  "statistics.fileBytes": "ファイル容量",
  "statistics.databaseBytes": "データベース容量",
  "statistics.inPeriod": "この期間",
  "statistics.now": "現在",
  "statistics.table": "表で表示",
  "statistics.caption": "日別の利用状況",
  "statistics.incomplete": "未集計のメッセージがあります。数値は自動的に更新されます。",
  "statistics.hint":
    "ログイン、接続、メッセージの送信のいずれかを行ったユーザーを、その日のアクティブユーザーとして数えます。日付はUTC（日本時間の午前9時区切り）です。",
};
