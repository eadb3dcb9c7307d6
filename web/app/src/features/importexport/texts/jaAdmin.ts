import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enAdmin";

export const texts: Translated<typeof english> = {
  "import.hint":
    "Slack、Mattermost、Kodamaのエクスポート、LINEのトーク履歴、またはユーザーのCSVファイルを選択してください。実行前にプレビューを表示します。通知は送られません。",
  "import.choose": "ファイルを選択",
  "import.now": "インポートを実行",
  "import.running": "読み込んでいます…",
  "import.trial": "インポートのプレビュー：",
  "import.done": "インポートが完了しました。",
  "import.people": "ユーザー",
  "import.guests": "うちゲスト",
  "import.rooms": "会話",
  "import.messages": "メッセージ",
  "import.files": "ファイル",
  "import.emoji": "絵文字",
  "import.read": "合計",
  "import.imported": "新規",
  "import.thereAlready": "インポート済み",
  "import.leftOut": "スキップ",
  "import.failed": "失敗",
  "import.named": "スキップした項目",
  "export.hint":
    "すべてのメッセージとファイルを1つのアーカイブでダウンロードします。非公開チャンネルやダイレクトメッセージも含まれ、アーカイブを持つ人は誰でも読めます。エクスポートは監査ログに記録されます。",
  "export.format": "形式",
  "export.format.kodama": "Kodama用",
  "export.format.mattermost": "Mattermost用",
  "export.format.html": "HTML（閲覧用）",
  "export.now": "すべてエクスポート",
  "export.running": "{all}件中{rooms}件の会話、{messages}件のメッセージ",
  "export.done": "エクスポートが完了しました（会話{rooms}件、メッセージ{messages}件）。",
  "export.failed": "エクスポートが完了しませんでした。もう一度お試しください。",
};
