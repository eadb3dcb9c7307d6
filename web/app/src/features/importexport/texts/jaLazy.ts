import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "import.title": "ほかのチャットからの引っ越し",
  "import.hint":
    "SlackやMattermostのエクスポート、LINEのトーク履歴、または名簿のファイルを選んでください。まず、何が移るかを表示します。通知は送られません。",
  "import.choose": "ファイルを選択",
  "import.now": "取り込む",
  "import.running": "読み込んでいます…",
  "import.trial": "次の内容を取り込めます。",
  "import.done": "取り込みが終わりました。",
  "import.people": "人",
  "import.rooms": "会話",
  "import.messages": "メッセージ",
  "import.files": "ファイル",
  "import.emoji": "絵文字",
  "import.read": "合計",
  "import.imported": "新規",
  "import.thereAlready": "取り込み済み",
  "import.leftOut": "対象外",
  "import.failed": "失敗",
  "import.named": "対象外の内容と理由",
  "export.title": "すべての会話の書き出し",
  "export.hint":
    "このサーバーで書かれたメッセージと送られたファイルを、すべて1つのファイルに保存します。非公開の会話やダイレクトメッセージも含まれ、ファイルを持つ人は誰でも読めます。保存したことは操作の記録に残ります。",
  "export.format": "ファイルの用途",
  "export.format.kodama": "Kodama用",
  "export.format.mattermost": "Mattermost用",
  "export.format.html": "閲覧用",
  "export.now": "すべて保存",
  "export.running": "{all}件中{rooms}件の会話、{messages}件のメッセージ",
  "export.done": "保存が終わりました（会話{rooms}件、メッセージ{messages}件）。",
  "export.failed": "ファイルは途中までしか保存されていません。もう一度保存してください。",
};
