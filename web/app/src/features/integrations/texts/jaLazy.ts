import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "mcp.remove": "削除",
  "mcp.token": "トークン",
  "bots.title": "ボット",
  "bots.hint":
    "ボットはプログラム用のアカウントです。メンバーになっている会話だけで読み書きします。このアカウントでログインすることはできません。",
  "bots.add": "ボットを追加",
  "bots.username.hint": "文字、数字、. _ - が使えます",
  "bots.url": "プログラムのURL",
  "bots.url.hint":
    "任意です。だれかがコマンドを実行したりボタンを押したりすると、ここに知らせます。",
  "bots.rights": "できること",
  "bots.read": "メッセージを読む",
  "bots.write": "メッセージを書く",
  "bots.token.hint": "プログラムがこれでログインします。表示されるのは今だけです。",
  "bots.secret.hint":
    "ここからの呼び出しかどうかを、プログラムがこれで確かめます（Standard Webhooks）。表示されるのは今だけです。",
  "bots.change": "変更",
  "bots.renew": "トークンを作り直す",
  "bots.renew.hint":
    "今のトークンとシークレットはすぐに使えなくなります。新しいものをプログラムに設定してください。",
  "bots.remove.hint": "トークンはすぐに使えなくなります。メッセージは残ります。",
  "bots.onlyYou": "あなただけに表示されています",
  "bots.putAway": "閉じる",
  "bots.buttons": "このメッセージのボタン",
  "bots.asking": "プログラムに問い合わせ中…",
  "bots.buttonGone": "このボタンはもうありません。",
  "commands.name": "名前",
  "commands.hint": "続けて入力する内容",
  "commands.hint.example": "[場所]",
  "commands.description": "説明",
  "commands.add": "コマンドを追加",
  "commands.remove": "コマンド {name} を削除",
  "commands.runs": "{usage} を実行します",
  "outgoing.title": "送信Webhook",
  "outgoing.add": "送信Webhookを追加",
  "outgoing.hint":
    "この会話のメッセージと変更が、すべてこのURLに送られます。追加する前に、ほかのメンバーに伝えてください。",
  "outgoing.secret": "シークレット",
  "outgoing.secret.hint":
    "送られた内容がここからのものかを、相手のプログラムがこれで確かめます（Standard Webhooks）。表示されるのは今だけです。",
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
  "webhooks.hint":
    "Webhookは、アラートやビルド、フォームなど、ほかのプログラムがこの会話に書き込むためのURLです。",
  "webhooks.name": "プログラムの名前",
  "webhooks.url": "アドレス",
  "webhooks.url.hint":
    "SlackのWebhookを入力する欄に、このURLを入れてください。表示されるのは今だけです。このURLを知っている人は、ここに書き込めます。",
  "webhooks.buttons": "ボタンを知らせるURL",
  "webhooks.buttons.hint": "任意です。設定すると、プログラムのメッセージにボタンを付けられます。",
  "webhooks.unused": "まだ使われていません",
  "webhooks.used": "最後の使用: {day}",
  "webhooks.delete": "削除",
};
