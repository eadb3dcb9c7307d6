import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "mcp.title": "AIアシスタント（MCP）",
  "mcp.hint":
    "Model Context Protocol（MCP）に対応したAIアシスタントが、あなたの代わりにメッセージを検索、閲覧、送信できます。アクセスできる範囲は、あなたの権限内に限られます。",
  "mcp.name": "アシスタント名",
  "mcp.add": "アシスタントを追加",
  "mcp.url": "サーバーURL",
  "mcp.token.hint":
    "アシスタントにBearerトークンとして設定してください。一度しか表示されません。アシスタントを削除するまで有効です。",
};
