import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "settings.help": "ヘルプ",
  "settings.manual": "ユーザーガイド（英語）",
  "settings.display": "入力と表示",
  "settings.enter": "Enterキー",
  "settings.enter.sends": "送信",
  "settings.enter.breaks": "改行",
  "account.title": "ユーザー名とメールアドレス",
  "account.username.hint": "ログインに使う名前です。以前の名前へのメンションも引き続き届きます。",
  "account.username.change": "ユーザー名を変更",
  "account.username.changed": "ユーザー名を変更しました。",
  "account.username.refused":
    "現在ユーザー名を変更できません。変更は30日間に3回までで、サーバー設定に記載された名前は変更できません。管理者に連絡してください。",
  "account.email": "メールアドレス",
  "account.email.hint": "パスワード再設定のリンクと未読メッセージの通知がこのアドレスに届きます。",
  "account.email.unavailable":
    "このサーバーはメールを送信できません。アドレスの変更は管理者に依頼してください。",
  "account.email.invalid": "アドレスが正しくないか、このサーバーで許可されていないドメインです。",
  "account.email.send": "確認リンクを送信",
  "account.email.remove": "アドレスを削除",
  "account.email.pending":
    "{email} にリンクを送信しました。24時間以内に開くと、このアドレスに変更されます。",
  "account.email.cancel": "変更を取り消す",
  "account.verify": "確認する",
  "account.verify.title": "メールアドレスの確認",
  "account.verify.done": "メールアドレスを {email} に変更しました。",
  "account.verify.invalid":
    "このリンクは期限切れ、使用済み、または別のアカウントのものです。新しいリンクを送信してください。",
  "account.verify.taken":
    "このアドレスは別のアカウントで使われています。別のアドレスを使うか、管理者に連絡してください。",
  "settings.account": "アカウント",
  "profile.edit": "プロフィールを編集",
  "profile.language.browser": "自動",
  "profile.theme": "外観",
  "profile.theme.system": "自動",
  "profile.theme.light": "ライト",
  "profile.theme.dark": "ダーク",
  "keys.title": "キーボードショートカット",
  "keys.onMessage": "メッセージの選択中（入力欄からShift+Tab）",
};
