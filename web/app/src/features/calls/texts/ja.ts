import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "call.start": "通話を開始",
  "call.joinCall": "通話に参加",
  "call.ongoing": "通話中",
  "call.incoming": "着信中",
  "call.answer": "応答",
  "call.decline": "拒否",
  "call.second": "応答すると、現在の通話から退出します。",
  "call.meeting.incoming": "ミーティングへの招待",
  "call.ended": "通話終了",
  "call.missed": "不在着信",
  "call.unanswered": "応答なし",
};
