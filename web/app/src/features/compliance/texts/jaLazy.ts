import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "data.save": "自分のデータをエクスポート",
  "data.save.hint":
    "アカウント情報、会話、メッセージ、保存したメッセージをZIPファイルでダウンロードします。",
  "data.save.do": "エクスポート",
  "admin.save": "この会話をエクスポート",
  "retention.label": "メッセージの保存期間",
  "retention.forever": "無期限",
  "retention.server": "サーバーの既定値（{time}）",
  "retention.hint":
    "期間を過ぎたメッセージは全員の画面から削除されます。バックアップには、それを削除するまで残ります。",
  "retention.hint.backups":
    "期間を過ぎたメッセージは全員の画面から削除されます。バックアップには、さらに{time}残ります。",
  "retention.summary": "{time}を過ぎたメッセージは削除されます。",
  "retention.sure.title": "古いメッセージを削除しますか？",
  "retention.sure.hint":
    "{time}を過ぎたメッセージが、これから全員の画面から削除されます。元に戻せません。",
  "retention.sure": "古いメッセージを削除",
};
