import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enAccess";

export const texts: Translated<typeof english> = {
  "network.title": "許可するネットワーク",
  "network.allowed": "IPアドレスとネットワーク",
  "network.allowed.hint":
    "カンマで区切り、IPv6のネットワークも含めてください。これ以外から接続しているユーザーとゲストは切断されます。空にすると、すべてのアドレスを許可します。",
  "network.exceptions": "外部サービス連携の例外",
  "network.exceptions.hint":
    "ここに指定したアドレスは、その連携だけを利用できます。すべてのアドレスを許可するには 0.0.0.0/0, ::/0 と入力します。",
  "network.api-keys": "APIキー",
  "network.scim": "SCIMプロビジョニング",
  "network.webhooks": "受信Webhook",
  "network.bots": "ボット",
  "network.mcp": "AIアシスタント（MCP）",
  "apiKeys.hint":
    "APIキーは、スクリプト、SCIMプロビジョニング、アプリケーションのバックエンドの認証に使います。",
  "apiKeys.none": "APIキーはまだありません",
  "apiKeys.configured":
    "サーバーの設定（api-key）にもキーがあります。すべての権限を持ち、有効期限はありません。削除するにはサーバーの設定を変更してください。",
  "apiKeys.create": "APIキーを作成",
  "apiKeys.create.hint": "アプリケーションに必要な権限だけを付与してください。",
  "apiKeys.name": "名前",
  "apiKeys.name.hint": "半角の英数字、ピリオド、ハイフン、アンダースコアが使えます。",
  "apiKeys.name.taken": "この名前はすでに使われています。",
  "apiKeys.read": "読み取り",
  "apiKeys.read.hint": "全ユーザーのメッセージを含む、すべてのデータを読み取れます。",
  "apiKeys.write": "書き込み",
  "apiKeys.write.hint": "任意のユーザーとして操作できます。",
  "apiKeys.manage": "管理",
  "apiKeys.manage.hint": "管理者と同じ操作ができます。SCIMに必要です。",
  "apiKeys.lifetime": "有効期間",
  "apiKeys.never": "無期限",
  "apiKeys.secret": "APIキー",
  "apiKeys.secret.hint": "再表示できないため、今すぐコピーしてください。",
  "apiKeys.created": "{date}に作成",
  "apiKeys.active": "{date}まで有効",
  "apiKeys.expired": "{date}に期限切れ",
  "apiKeys.revoked": "{date}に失効",
  "apiKeys.inactive": "期限切れ・失効済みのキー",
  "apiKeys.revoke": "失効させる",
  "apiKeys.revoke.title": "{name}を失効させますか？",
  "apiKeys.revoke.hint":
    "このキーと、キーが発行したアクセストークン、招待、リンクが使えなくなります。元に戻すことはできません。",
  "apiKeys.policy": "有効期限のポリシー",
  "apiKeys.max": "最長の有効期間",
  "apiKeys.max.hint":
    "例：365d。作成からこの期間を過ぎているキーはすぐに期限切れになり、元に戻せません。空にすると無制限です。",
  "auditStream.title": "ログ出力",
  "auditStream.on": "監査ログをサーバーログにも出力する",
  "auditStream.hint": "ログ収集ツールやSIEM向けに、JSON形式で出力します。",
  "mcpSettings.documents": "クライアントIDメタデータドキュメントを使う",
  "mcpSettings.documents.hint":
    "インターネットに接続できないなど、サーバーがダウンロードできない場合はオフにします。アシスタントは動的クライアント登録を使います。",
  "mcpSettings.uris": "カスタムスキームのリダイレクトURI",
  "mcpSettings.uris.hint": "必要なデスクトップアプリがある場合に、カンマで区切って指定します。",
};
