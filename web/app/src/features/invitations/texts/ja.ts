import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "invite.open": "招待",
  "bulkInvite.open": "一括招待",
  "onboarding.open": "設定して招待する",
};
