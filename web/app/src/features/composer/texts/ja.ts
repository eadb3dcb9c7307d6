import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "thread.reply": "返信",
  "thread.write": "返信を書く",
  "thread.inChannel": "チャンネルにも投稿",
  "thread.inRoom": "会話にも投稿",
  "composer.label": "{name}へのメッセージ",
  "composer.placeholder": "{name}へのメッセージ",
  "composer.send": "送信",
  "composer.hint": "Enterで送信、Shift+Enterで改行",
  "composer.tooLong": "{count}文字超えています",
  "composer.emptyCode": "コードブロックが空です。コードを入力するか、ブロックを削除してください。",
  "composer.left": "あと{count}文字",
  "composer.full": "送信待ちのメッセージが多すぎます。接続が戻るまでお待ちください。",
  "composer.hint.breaks": "{key}+Enterで送信、Enterで改行",
  "composer.enter": "Enterキーの動作を切り替え",
  "composer.files": "1つのメッセージに添付できるファイルは10個までです。残りは添付されていません。",
  "composer.waiting": "アップロードが完了すると送信されます",
  "composer.attach": "ファイルを添付",
  "composer.file.unreadable":
    "「{name}」はフォルダーか読み取れないファイルのため、添付されていません。",
  "composer.file.stuck":
    "「{name}」をアップロードできませんでした。メッセージは下書きに残っています。",
  "composer.all": "全員",
  "composer.emoji": "絵文字",
  "composer.slow": "低速モード中です。",
  "composer.slow.wait": "低速モード：次の送信まで {time}",
  "composer.format": "書式",
  "composer.options": "メッセージのオプション",
  "composer.poll": "投票を作成",
  "composer.confirm": "確認を依頼",
  "composer.later": "送信予約",
};
