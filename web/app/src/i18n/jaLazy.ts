import { texts as admin } from "../features/admin/texts/jaLazy";
import { texts as agents } from "../features/agents/texts/jaLazy";
import { texts as attachments } from "../features/attachments/texts/jaLazy";
import { texts as blocks } from "../features/blocks/texts/jaLazy";
import { texts as calls } from "../features/calls/texts/jaLazy";
import { texts as compliance } from "../features/compliance/texts/jaLazy";
import { texts as composer } from "../features/composer/texts/jaLazy";
import { texts as emoji } from "../features/emoji/texts/jaLazy";
import { texts as integrations } from "../features/integrations/texts/jaLazy";
import { texts as invitations } from "../features/invitations/texts/jaLazy";
import { texts as mcp } from "../features/mcp/texts/jaLazy";
import { texts as messages } from "../features/messages/texts/jaLazy";
import { texts as moderation } from "../features/moderation/texts/jaLazy";
import { texts as notifications } from "../features/notifications/texts/jaLazy";
import { texts as rooms } from "../features/rooms/texts/jaLazy";
import { texts as saved } from "../features/saved/texts/jaLazy";
import { texts as search } from "../features/search/texts/jaLazy";
import { texts as settings } from "../features/settings/texts/jaLazy";
import { texts as signin } from "../features/signin/texts/jaLazy";
import { texts as threads } from "../features/threads/texts/jaLazy";
import { texts as timeline } from "../features/timeline/texts/jaLazy";
import { texts as users } from "../features/users/texts/jaLazy";
import { texts as views } from "../features/views/texts/jaLazy";
import type { LazyTexts } from "./dictionary";
import { texts as common } from "./texts/jaLazy";

/** The Japanese texts of lazily loaded components. */
export const jaLazy: LazyTexts = {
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
};
