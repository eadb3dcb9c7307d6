import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "call.start": "通話を開始",
  "call.joinCall": "通話に参加",
  "call.ongoing": "通話中",
  "call.ended": "通話終了",
  "call.missed": "不在着信",
  "call.unanswered": "応答なし",
};
