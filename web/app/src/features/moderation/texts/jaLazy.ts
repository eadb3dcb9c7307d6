import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "block.title": "{name}さんをブロックしますか？",
  "block.hint":
    "お互いにダイレクトメッセージを送れなくなります。ほかの会話では相手のメッセージが折りたたまれ、通知も届きません。ブロックしたことは相手に通知されません。",
  "block.submit": "ブロック",
  "block.direct": "ブロック中のため、お互いにメッセージを送れません。",
  "unblock.submit": "ブロック解除",
  "blocks.title": "ブロック中のユーザー",
  "blocks.hint": "ブロックするには、相手のメッセージのメニューを開きます。",
  "blocks.none": "ブロック中のユーザーはいません",
  "report.hint":
    "このメッセージ、あなたの名前、理由がサーバーの管理者に届きます。投稿者には通知されません。",
  "report.reason": "理由",
  "report.submit": "報告",
  "report.sent": "管理者に報告しました。",
  "ban.open": "この会話への参加を禁止",
  "ban.title": "{name}さんの参加を禁止しますか？",
  "ban.hint": "この会話から外します。禁止期間中は、再参加も招待もできません。",
  "ban.duration": "期間",
  "ban.permanent": "無期限",
  "ban.submit": "参加を禁止",
  "bans.title": "参加禁止のユーザー",
  "bans.hint": "解除しても、自動では会話に戻りません。",
  "bans.until": "{when}まで",
  "bans.lift": "解除",
  "bans.none": "参加禁止のユーザーはいません",
  "slowMode.title": "低速モード",
  "slowMode.hint": "メンバーが続けて送信できる間隔です。オーナーと管理者は対象外です。",
  "slowMode.off": "オフ",
};
