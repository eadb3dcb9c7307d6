import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "mcp.title": "AIアシスタント（MCP）",
  "mcp.denied":
    "AIアシスタントを使う権限がありません。接続済みのアシスタントも使えません。管理者にお問い合わせください。",
  "mcp.hint":
    "Model Context Protocol（MCP）に対応したAIアシスタントが、あなたの代わりにメッセージを検索、閲覧、送信できます。アクセスできる範囲は、あなたの権限内に限られます。",
  "mcp.name": "アシスタント名",
  "mcp.add": "アシスタントを追加",
  "mcp.url": "サーバーURL",
  "mcp.token.hint":
    "アシスタントにBearerトークンとして設定してください。一度しか表示されません。アシスタントを削除するまで有効です。",
  "mcp.url.hint":
    "アシスタントにこのURLを入力し、確認画面でアクセスを許可してください。トークンが必要な場合は、下で追加します。",
  "mcp.scope.read": "閲覧のみ",
  "mcp.scope.read.hint": "非公開を含むあなたのすべての会話と、ユーザーを検索、閲覧できます。",
  "mcp.scope.write": "閲覧と送信",
  "mcp.scope.write.hint": "あなたの名前でメッセージの送信もできます。",
  "consent.title": "{name}にアカウントへのアクセスを許可しますか？",
  "consent.account": "アカウント",
  "consent.publisher": "提供元",
  "consent.redirect": "リダイレクト先",
  "consent.scope": "アクセス権",
  "consent.warning":
    "アシスタントの名前は検証されていません。自分で接続を開始し、リダイレクト先を信頼できる場合のみ許可してください。",
  "consent.warning.loopback":
    "この端末上のアプリにアクセスを許可します。名前は検証されていません。自分で接続を開始した場合のみ許可してください。",
  "consent.allow": "許可",
  "consent.deny": "拒否",
  "consent.revoke": "アシスタントは設定からいつでも削除できます。",
  "consent.limit":
    "アシスタントの数が上限に達しています。設定で1つ削除してから、もう一度お試しください。",
  "consent.invalid": "アシスタントを接続できません",
  "consent.invalid.hint":
    "アクセスは許可されていません。アシスタントからこのサーバーを削除し、追加し直してください。",
  "consent.return": "{host}に戻る",
};
