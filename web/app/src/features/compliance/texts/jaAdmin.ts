import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enAdmin";

export const texts: Translated<typeof english> = {
  "hold.none": "訴訟ホールドはありません",
  "hold.none.hint": "ユーザーまたはチャンネルのメニューから設定できます。",
  "hold.make": "訴訟ホールド",
  "hold.make.title": "{name}のメッセージを保全しますか？",
  "hold.make.hint":
    "ほかの人には通知されません。これから編集、削除、期限切れになるメッセージも、解除するまで管理者が確認できます。",
  "hold.reason": "理由（事件番号など）",
  "hold.save": "メッセージをエクスポート",
  "hold.release": "解除",
  "hold.release.title": "{name}の訴訟ホールドを解除しますか？",
  "hold.release.hint": "このホールドだけで残っていたメッセージは、完全に削除されます。",
};
