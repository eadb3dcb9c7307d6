import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "footer.chats": "会話",
  "footer.people": "メンバー",
  "footer.tabs": "メインメニュー",
  "footer.paused": "通知を一時停止中",
  "footer.you": "自分",
  "settings.title": "設定",
  "profile.signOut.unsent": {
    other: "未送信のメッセージが{count}件あり、失われます。ログアウトしますか？",
  },
  "keys.roomMenu": "サイドバーの会話のメニュー",
  "keys.search": "メンバー・会話・メッセージを検索",
  "keys.rooms": "上下の会話へ移動",
  "keys.unread": "次の未読の会話へ移動",
  "keys.part": "一覧、会話、入力欄、詳細の間を移動",
  "keys.send": "送信",
  "keys.break": "改行",
  "keys.editLast": "入力欄が空のとき、自分の最新のメッセージを編集",
  "keys.often": "よく使うリアクション4つ",
  "keys.pin": "ピン留め・解除",
  "keys.close": "ダイアログやパネルを閉じる",
  "keys.this": "この一覧を表示",
};
