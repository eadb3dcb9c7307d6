import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "quota.own": "ストレージ使用量",
  "quota.used": "{all}のうち{used}を使用中",
  "files.empty": "ファイルはまだありません",
  "files.title": "ファイルと画像",
  "file.show": "{name}を拡大",
  "file.open": "{name}を開く",
  "file.playing": "再生中",
  "file.stop": "再生を停止",
  "file.save": "{name}をダウンロード",
  "file.save.failed":
    "「{name}」をダウンロードできませんでした。接続を確認して、もう一度お試しください。",
  "file.save.deleted": "「{name}」は削除されたか、アクセスできなくなりました。",
  "file.policy.type": "この種類のファイルは許可されていません。",
  "file.policy.infected": "マルウェアが検出されました。",
  "file.policy.limit": "ファイルが大きすぎてウイルススキャンできません。",
  "file.policy.outage": "ウイルススキャナーを利用できません。",
  "file.policy.retrying": "再試行しています…",
  "file.save.blocked": "「{name}」をダウンロードできませんでした。{reason}",
  "file.deleted": "削除済み、または利用できません",
  "file.retrying": "読み込めません。再試行しています…",
  "file.noPreview": "プレビューを表示できません",
  "file.unplayable": "ここでは再生できません",
  "file.before": "前の画像",
  "file.after": "次の画像",
  "file.large": "原寸で表示",
  "file.whole": "全体を表示",
};
