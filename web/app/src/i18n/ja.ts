import { texts as admin } from "../features/admin/texts/ja";
import { texts as attachments } from "../features/attachments/texts/ja";
import { texts as calls } from "../features/calls/texts/ja";
import { texts as composer } from "../features/composer/texts/ja";
import { texts as inbox } from "../features/inbox/texts/ja";
import { texts as invitations } from "../features/invitations/texts/ja";
import { texts as messages } from "../features/messages/texts/ja";
import { texts as notifications } from "../features/notifications/texts/ja";
import { texts as rooms } from "../features/rooms/texts/ja";
import { texts as saved } from "../features/saved/texts/ja";
import { texts as search } from "../features/search/texts/ja";
import { texts as settings } from "../features/settings/texts/ja";
import { texts as threads } from "../features/threads/texts/ja";
import { texts as timeline } from "../features/timeline/texts/ja";
import { texts as users } from "../features/users/texts/ja";
import type { InitialTexts } from "./dictionary";
import { texts as common } from "./texts/ja";

/** Japanese, with the keys of `en.ts`. It has no plural forms. */
export const ja: InitialTexts = {
  ...admin,
  ...attachments,
  ...calls,
  ...common,
  ...composer,
  ...invitations,
  ...inbox,
  ...messages,
  ...notifications,
  ...rooms,
  ...saved,
  ...search,
  ...settings,
  ...threads,
  ...timeline,
  ...users,
};
