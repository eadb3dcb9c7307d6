import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "message.change.again": "もう一度編集",
  "bulkInvite.new": "新着",
  "message.actions": "メッセージの操作",
  "message.more": "その他",
  "message.edit.label": "メッセージを編集",
  "message.edit.save": "保存",
  "message.unsave": "「あとで」から外す",
  "message.quoted": "返信先：",
  "message.copyText": "テキストをコピー",
  "message.linkCopied": "リンクをコピーしました",
  "message.copyFailed": "このブラウザーではコピーできません。",
  "message.reactors": "リアクションした人",
  "message.reactors.none": "今はだれもいません。",
  "message.pin": "ピン留め",
  "message.unpin": "ピン留めを外す",
};
