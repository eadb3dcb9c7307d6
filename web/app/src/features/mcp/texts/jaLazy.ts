import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "mcp.title": "アシスタント",
  "mcp.hint":
    "Model Context Protocol（MCP）に対応したアシスタントは、あなたの代わりにメッセージを探し、読み、書くことができます。できるのは、あなたが見たりしたりできることだけです。",
  "mcp.name": "アシスタントの名前",
  "mcp.add": "アシスタントを追加",
  "mcp.url": "アドレス",
  "mcp.token.hint":
    "アシスタントの設定に、Bearerトークンとして入れてください。表示されるのは今だけです。アシスタントを削除するまで使えます。",
};
