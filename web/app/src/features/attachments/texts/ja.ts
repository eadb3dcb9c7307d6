import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "composer.drop": "{name}に追加",
  "composer.drop.hint": "送信する前にコメントを添えられます。",
};
