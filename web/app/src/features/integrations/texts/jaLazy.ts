import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "mcp.remove": "削除",
  "mcp.token": "トークン",
  "bots.title": "ボット",
  "bots.shortcutResults": "ボットのショートカット",
  "bots.secret.hint":
    "リクエストの署名検証に使います（Standard Webhooks）。一度しか表示されません。",
  "bots.working": "が処理しています…",
  "bots.onlyYou": "あなただけに表示されています",
  "bots.putAway": "閉じる",
  "bots.buttons": "このメッセージのボタン",
  "bots.asking": "ボットの応答を待っています…",
  "bots.confirm.title": "実行しますか？",
  "bots.confirm.action": "実行",
  "bots.actionGone": "この操作は利用できなくなりました。",
  "commands.runs": "{usage} を実行します",
  "outgoing.title": "送信Webhook",
  "outgoing.add": "送信Webhookを追加",
  "outgoing.hint":
    "この会話のメッセージと変更が、すべてこのURLに送られます。追加する前に、ほかのメンバーに伝えてください。",
  "outgoing.secret": "署名シークレット",
  "outgoing.secret.hint":
    "リクエストの署名検証に使います（Standard Webhooks）。一度しか表示されません。",
  "outgoing.undelivered": { other: "{count}件のメッセージを届けられませんでした。" },
  "outgoing.retry": "もう一度送信",
  "outgoing.paused": "所有者がアクセス権を失ったため、一時停止しています。",
  "outgoing.paused.gone": "送信先が410 Goneを返したため、一時停止しています。",
  "outgoing.confirm": "承認して再開",
  "outgoing.confirm.hint":
    "このURLを信頼できる場合のみ承認してください。あなたが所有者になり、一時停止中に書かれたメッセージも送信されます。",
  "outgoing.notice.active": {
    other: "{count}件の送信Webhookが、この会話のメッセージを外部サービスに送信しています。",
  },
  "outgoing.notice.paused": {
    other:
      "{count}件の送信Webhookが一時停止中です。管理者が再開すると、一時停止中に書かれたメッセージも送信されます。",
  },
  "webhooks.title": "受信Webhook",
  "webhooks.add": "受信Webhookを追加",
  "webhooks.hint": "受信Webhookは、監視やCIなどの外部サービスがこの会話に投稿するためのURLです。",
  "webhooks.name": "Webhook名",
  "webhooks.url": "WebhookのURL",
  "webhooks.url.hint":
    "SlackのWebhookに対応したサービスで使えます。一度しか表示されません。このURLを知っている人は誰でも投稿できます。",
  "webhooks.buttons": "ボタンのコールバックURL",
  "webhooks.buttons.hint":
    "任意。設定するとメッセージにボタンを付けられます。ボタン操作はこのURLに送信されます。",
  "webhooks.unused": "まだ使われていません",
  "webhooks.used": "最後の使用: {day}",
  "webhooks.delete": "削除",
  "bots.interrupted": "ボットの回答は途中で終了しました。",
};
