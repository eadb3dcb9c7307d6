import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "notify.title": "通知",
  "notify.device": "この端末で通知",
  "notify.device.hint": "Kodamaを閉じている間も、新着メッセージをお知らせします。",
  "notify.blocked":
    "ブラウザーで通知がブロックされています。ブラウザーの設定で、このページの通知を許可してください。",
  "notify.insecure":
    "ブラウザーの通知は、https:// で始まるアドレスでだけ使えます。サーバーの管理者にご相談ください。",
  "notify.unsupported": "このブラウザーは通知に対応していません。",
  "notify.install":
    "先にKodamaをホーム画面に追加してください（共有ボタン →「ホーム画面に追加」）。",
  "notify.sound": "通知音",
  "notify.sound.block": "拍子木",
  "notify.sound.drop": "水滴",
  "notify.sound.none": "なし",
  "notify.sound.play": "試聴",
  "notify.what": "通知する内容",
  "notify.all": "すべて",
  "notify.mentions": "自分あて",
  "notify.none": "なし",
  "notify.quiet": "おやすみ時間",
  "notify.quiet.days": "終日おやすみの曜日",
  "notify.quiet.hint": "この間の新着は、終わってからお知らせします。",
  "notify.quiet.from": "開始",
  "notify.quiet.to": "終了",
  "notify.mute": "{hours}時間ミュート",
  "notify.unmute": "{time}までミュート中。解除する",
};
