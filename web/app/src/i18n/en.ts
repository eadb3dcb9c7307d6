import { texts as admin } from "../features/admin/texts/en";
import { texts as attachments } from "../features/attachments/texts/en";
import { texts as calls } from "../features/calls/texts/en";
import { texts as composer } from "../features/composer/texts/en";
import { texts as inbox } from "../features/inbox/texts/en";
import { texts as invitations } from "../features/invitations/texts/en";
import { texts as messages } from "../features/messages/texts/en";
import { texts as notifications } from "../features/notifications/texts/en";
import { texts as rooms } from "../features/rooms/texts/en";
import { texts as saved } from "../features/saved/texts/en";
import { texts as search } from "../features/search/texts/en";
import { texts as settings } from "../features/settings/texts/en";
import { texts as threads } from "../features/threads/texts/en";
import { texts as timeline } from "../features/timeline/texts/en";
import { texts as users } from "../features/users/texts/en";
import { texts as common } from "./texts/en";

/**
 * The English texts needed at startup. Lazily loaded ones are in `enLazy.ts`. A text with a count
 * has plural forms, and `{name}` is a placeholder. `ja.ts` has the same keys, which the type
 * checker and a test enforce.
 */
export const en = {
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
} as const;
