import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "agents.prompts": "質問の候補",
  "agents.status.processing": "処理中",
  "agents.status.suspended": "入力待ち",
  "agents.status.closed": "終了",
};
