import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "composer.table": "表 {columns}列×{rows}行",
  "composer.table.remove": "表を外す",
  "composer.text": { other: "テキスト {count}行" },
  "composer.text.remove": "テキストを外す",
  "composer.asText": "テキストとして貼り付け",
  "composer.people": "メンションする人",
  "composer.all.hint": { other: "{count}人に通知されます" },
  "commands.title": "コマンド",
  "composer.quote.remove": "引用を外す",
  "composer.file.sending": "{percent}%アップロード済み",
  "composer.file.fleeting": "ページを閉じないでください",
  "composer.file.tooLarge": "サイズの上限を超えています",
  "composer.file.full.person": "容量が足りません（あなたの残り{left}）",
  "composer.file.full.server": "容量が足りません（サーバーの残り{left}）",
  "composer.file.refused": "アップロードできません",
  "composer.file.remove": "{name}を外す",
  "edit.unsaved": "編集内容は保存されていません。",
  "edit.continue": "編集を続ける",
  "edit.empty": "メッセージが空です。テキストを入力するか、メッセージを削除してください。",
  "edit.noFiles":
    "送信済みのメッセージにはファイルを追加できません。新しいメッセージで送信してください。",
  "unsent.title": "未送信のテキスト",
  "unsent.count": { other: "未送信のメッセージや編集が{count}件あります。" },
  "unsent.show": "表示",
  "unsent.hide": "隠す",
  "unsent.move": "入力欄に移す",
  "warning.deactivated": "{name}さんは利用停止中のため、メッセージは届きません。",
  "warning.removed": "このユーザーは削除されたため、メッセージは届きません。",
  "warning.allDeactivated": "ほかのメンバーは全員利用停止中のため、メッセージは届きません。",
  "warning.mention.deactivated": "{name}さんは利用停止中のため、通知されませんでした。",
  "warning.mention.absent": "{name}さんはこの会話に参加していないため、通知されませんでした。",
  "warning.mention.askAdmin":
    "{name}さんはこの会話に参加していないため、通知されませんでした。オーナーか管理者に追加を依頼してください。",
  "warning.mention.direct":
    "{name}さんはこの会話に参加していないため、通知されませんでした。一緒に話すにはグループを作成してください。",
  "warning.mention.added":
    "{name}さんがメンバーになりました。先ほどのメッセージは通知されていないため、もう一度メンションしてください。",
  "warning.add": "会話に追加",
  "warning.dismiss": "警告を閉じる",
  "composer.here": "オンラインのメンバーに通知されます",
  "composer.guests": "この会話にはゲストが参加しています。",
  "warning.mention.guest": "{name}さんはこの会話に参加していないため、通知されませんでした。",
};
