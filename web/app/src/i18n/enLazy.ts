import { texts as admin } from "../features/admin/texts/enLazy";
import { texts as agents } from "../features/agents/texts/enLazy";
import { texts as attachments } from "../features/attachments/texts/enLazy";
import { texts as blocks } from "../features/blocks/texts/enLazy";
import { texts as calls } from "../features/calls/texts/enLazy";
import { texts as compliance } from "../features/compliance/texts/enLazy";
import { texts as composer } from "../features/composer/texts/enLazy";
import { texts as emoji } from "../features/emoji/texts/enLazy";
import { texts as integrations } from "../features/integrations/texts/enLazy";
import { texts as invitations } from "../features/invitations/texts/enLazy";
import { texts as mcp } from "../features/mcp/texts/enLazy";
import { texts as messages } from "../features/messages/texts/enLazy";
import { texts as moderation } from "../features/moderation/texts/enLazy";
import { texts as notifications } from "../features/notifications/texts/enLazy";
import { texts as rooms } from "../features/rooms/texts/enLazy";
import { texts as saved } from "../features/saved/texts/enLazy";
import { texts as search } from "../features/search/texts/enLazy";
import { texts as settings } from "../features/settings/texts/enLazy";
import { texts as signin } from "../features/signin/texts/enLazy";
import { texts as threads } from "../features/threads/texts/enLazy";
import { texts as timeline } from "../features/timeline/texts/enLazy";
import { texts as users } from "../features/users/texts/enLazy";
import { texts as views } from "../features/views/texts/enLazy";
import { texts as common } from "./texts/enLazy";

/** The English texts of lazily loaded components. */
export const enLazy = {
  ...admin,
  ...agents,
  ...attachments,
  ...blocks,
  ...calls,
  ...common,
  ...compliance,
  ...composer,
  ...emoji,
  ...integrations,
  ...invitations,
  ...mcp,
  ...messages,
  ...moderation,
  ...notifications,
  ...rooms,
  ...saved,
  ...search,
  ...settings,
  ...signin,
  ...threads,
  ...timeline,
  ...users,
  ...views,
} as const;
