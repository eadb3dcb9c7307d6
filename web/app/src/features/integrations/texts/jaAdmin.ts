import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enAdmin";

export const texts: Translated<typeof english> = {
  "bots.hint":
    "ボットは外部サービス連携用のアカウントです。参加している会話でのみメッセージを読み書きできます。Webアプリにはログインできません。",
  "bots.add": "ボットを追加",
  "bots.username.hint": "文字、数字、. _ - が使えます",
  "bots.url": "リクエストURL",
  "bots.url.hint": "任意。スラッシュコマンドとボタン操作が、このURLに送信されます。",
  "bots.rights": "権限",
  "bots.read": "メッセージの閲覧",
  "bots.write": "メッセージの送信",
  "bots.token.hint": "ボットの認証に使うトークンです。一度しか表示されません。",
  "bots.change": "編集",
  "bots.renew": "トークンを再発行",
  "bots.renew.hint":
    "現在のトークンとシークレットはすぐに無効になります。新しい値をボットに設定してください。",
  "bots.remove.hint": "トークンはすぐに使えなくなります。メッセージは残ります。",
  "commands.name": "名前",
  "commands.hint": "引数のヒント",
  "commands.hint.example": "[環境]",
  "commands.description": "説明",
  "commands.add": "コマンドを追加",
  "commands.remove": "コマンド {name} を削除",
};
