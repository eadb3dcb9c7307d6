import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "notify.offer": "この端末で通知を受け取る",
  "notify.offer.phone": "このスマートフォンで通知を受け取る",
  "notify.later": "今はしない",
  "notify.turnOn": "オンにする",
  "availability.title": "ステータスと通知",
  "diagnostics.title": "通知されなかった理由",
};
