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
  "bots.users": "ユーザー・グループ・メールアドレスの閲覧（Slack API）",
  "bots.rooms": "会話への参加・作成・管理（Slack API）",
  "bots.rights.required": "メッセージの閲覧または送信を許可してください。",
  "bots.slack": "SlackのSDKを使うボット",
  "bots.slack.url.hint":
    "イベント、コマンド、ボタン操作が、このURLに送信されます。Socket Modeでは空欄にします。",
  "bots.slack.baseUrl": "APIのベースURL",
  "bots.slack.baseUrl.hint": "SlackのSDKに、このURLを設定します。",
  "bots.slack.botToken": "ボットトークン",
  "bots.slack.appToken": "アプリレベルトークン",
  "bots.slack.appToken.hint": "Socket Modeで使います。一度しか表示されません。",
  "bots.slack.secret.hint": "SlackのSDKがリクエストの検証に使います。一度しか表示されません。",
  "bots.slack.unsupported": "未対応のSlackメソッドの呼び出し",
  "bots.slack.calls": "{calls}回、最終：{day}",
  "commands.name": "名前",
  "commands.hint": "引数のヒント",
  "commands.hint.example": "[環境]",
  "commands.description": "説明",
  "commands.add": "コマンドを追加",
  "commands.remove": "コマンド {name} を削除",
};
