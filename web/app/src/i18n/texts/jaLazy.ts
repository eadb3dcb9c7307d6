import type { Translated } from "../dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "error.bot_failed": "ボットから応答がありませんでした。しばらくしてからもう一度お試しください。",
  "error.banned":
    "このアカウントは会話への参加を禁止されています。会話のオーナーか管理者が解除できます。",
  "error.managed": "組織のディレクトリで管理されています。ディレクトリ側で変更してください。",
  "error.sync_running": "同期を実行中です。完了するまでお待ちください。",
  "error.not_configured": "この機能はサーバーで設定されていません。",
};
