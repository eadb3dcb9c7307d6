import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "data.save": "自分のデータをエクスポート",
  "data.save.hint":
    "アカウント情報、会話、メッセージ、保存したメッセージをZIPファイルでダウンロードします。",
  "data.save.do": "エクスポート",
  "hold.title": "訴訟ホールド",
  "hold.make": "訴訟ホールド",
  "hold.make.title": "{name}のメッセージを保全しますか？",
  "hold.make.hint":
    "ほかの人には通知されません。これから編集、削除、期限切れになるメッセージも、解除するまで管理者が確認できます。",
  "hold.reason": "理由（事件番号など）",
  "hold.save": "メッセージをエクスポート",
  "hold.release": "解除",
  "hold.release.title": "{name}の訴訟ホールドを解除しますか？",
  "hold.release.hint": "このホールドだけで残っていたメッセージは、完全に削除されます。",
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
