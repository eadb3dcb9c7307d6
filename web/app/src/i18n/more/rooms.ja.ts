import type { Translated } from "../dictionary";
import type { rooms as english } from "./rooms.en";

/** Japanese texts of room details, members and integrations. */
export const rooms: Translated<typeof english> = {
  "sidebar.ops": "運用状況",
  "room.markRead": "既読にする",
  "foryou.markAllRead": "すべて既読にする",
  "listeners.title": "送信Webhook",
  "listeners.add": "送信Webhookを追加",
  "listeners.hint":
    "この会話のメッセージと変更が、すべてこのURLに送られます。追加する前に、ほかのメンバーに伝えてください。",
  "listeners.secret": "シークレット",
  "listeners.secret.hint":
    "送られた内容がここからのものかを、相手のプログラムがこれで確かめます（Standard Webhooks）。表示されるのは今だけです。",
  "listeners.untold": { other: "{count}件のメッセージを届けられませんでした。" },
  "listeners.again": "もう一度送信",
  "listeners.paused": "所有者がアクセス権を失ったため、一時停止しています。",
  "listeners.paused.gone": "送信先が410 Goneを返したため、一時停止しています。",
  "listeners.confirm": "承認して再開",
  "listeners.confirm.hint":
    "このURLを信頼できる場合のみ承認してください。あなたが所有者になり、一時停止中に書かれたメッセージも送信されます。",
  "listeners.notice.active": {
    other: "{count}件の送信Webhookが、この会話のメッセージを外部サービスに送信しています。",
  },
  "listeners.notice.paused": {
    other:
      "{count}件の送信Webhookが一時停止中です。管理者が再開すると、一時停止中に書かれたメッセージも送信されます。",
  },
  "webhooks.title": "受信Webhook",
  "webhooks.make": "受信Webhookを追加",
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
  "webhooks.end": "削除",
  "keep.label": "メッセージの保存期間",
  "keep.forever": "無期限",
  "keep.server": "全体の設定と同じ（{time}）",
  "keep.hint":
    "期間を過ぎたメッセージは全員の画面から削除されます。バックアップには、それを削除するまで残ります。",
  "keep.hint.backups":
    "期間を過ぎたメッセージは全員の画面から削除されます。バックアップには、さらに{time}残ります。",
  "keep.told": "{time}を過ぎたメッセージは削除されます。",
  "keep.sure.title": "古いメッセージを削除しますか？",
  "keep.sure.hint":
    "{time}を過ぎたメッセージが、これから全員の画面から削除されます。元に戻せません。",
  "keep.sure": "古いメッセージを削除",
  "members.title": "メンバー",
  "members.invite": "招待",
  "members.remove": "この会話から外す",
  "members.remove.confirm": "{name}さんを外しますか？",
  "members.makeAdmin": "管理者にする",
  "members.makeMember": "一般メンバーにする",
  "members.handOver": "オーナーにする",
  "members.handOver.confirm": "{name}さんをオーナーにしますか？",
  "members.handOver.hint": "自分は管理者になります。自分で元に戻すことはできません。",
  "members.message": "ダイレクトメッセージを送る",
  "members.actions": "{name}さんの操作",
  "members.you": "{name}（自分）",
  "members.filter": "メンバーを検索",
  "role.owner": "オーナー",
  "role.admin": "管理者",
  "role.member": "メンバー",
  "create.channel.title": "チャンネルを作成",
  "create.channel.hint": "このサーバーのだれもが見つけて参加できます。",
  "create.group.title": "非公開グループを作成",
  "create.group.hint": "選んだ人だけに見えます。",
  "create.direct.title": "ダイレクトメッセージを始める",
  "create.name": "名前",
  "create.name.channel": "例：お知らせ",
  "create.name.group": "任意",
  "create.people": "メンバー",
  "create.people.search": "名前で検索",
  "create.people.none": "見つかりませんでした",
  "create.people.remove": "{name}さんを外す",
  "create.submit": "作成",
  "browse.title": "このサーバーのチャンネル",
  "browse.search": "チャンネルを検索",
  "browse.join": "参加",
  "browse.open": "開く",
  "browse.none": "チャンネルが見つかりませんでした",
};
