import type { Translated } from "../dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "error.bot_failed": "ボットから応答がありませんでした。しばらくしてからもう一度お試しください。",
};
