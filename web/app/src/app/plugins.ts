import { clearStorage } from "../browser/storage";
import type { ChatPlugin } from "../chat/chat";
import { uploadsPlugin } from "../features/attachments/plugin";
import { callsPlugin } from "../features/calls/store";
import { draftsPlugin } from "../features/drafts/plugin";
import { inboxPlugin } from "../features/inbox/plugin";
import { ephemeralPlugin } from "../features/integrations/bots/commandResponses";
import { applyLargeChannelDefault } from "../features/notifications/largeChannels";
import { offlinePlugin } from "../features/offline/plugin";
import { sidebarPlugin } from "../features/rooms/sidebarLayout";
import { scheduledPlugin } from "../features/scheduled/scheduledList";
import { searchPlugin } from "../features/search/plugin";
import { earlierSessionPlugin } from "../features/signin/earlierSession";

/** The features whose state starts and ends with the chat, in the order in which they start. */
export const PLUGINS: readonly ChatPlugin[] = [
  callsPlugin,
  draftsPlugin,
  ephemeralPlugin,
  { start: () => [], signOut: () => clearStorage("kodama.bots.", "sessionStorage") },
  { start: (chat) => [applyLargeChannelDefault(chat)] },
  scheduledPlugin,
  inboxPlugin,
  offlinePlugin,
  searchPlugin,
  sidebarPlugin,
  earlierSessionPlugin,
  uploadsPlugin,
];
