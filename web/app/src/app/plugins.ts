import type { ChatPlugin } from "@kodama/chat";
import { uploadsPlugin } from "@kodama/chat/attachments";
import { draftsPlugin } from "@kodama/chat/drafts";
import { ephemeralPlugin } from "@kodama/chat/integrations";
import { scheduledPlugin } from "@kodama/chat/scheduled";
import { requestsPlugin } from "@kodama/chat/tasks";
import { translationsPlugin } from "@kodama/chat/translations";
import { clearStorage } from "@kodama/ui/browser";
import { callsPlugin } from "../features/calls/store";
import { inboxPlugin } from "../features/inbox/plugin";
import { applyLargeChannelDefault } from "../features/notifications/largeChannels";
import { persistencePlugin } from "../features/offline/persistence";
import { offlinePlugin } from "../features/offline/plugin";
import { sidebarPlugin } from "../features/rooms/sidebarLayout";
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
  requestsPlugin,
  translationsPlugin,
  inboxPlugin,
  offlinePlugin,
  searchPlugin,
  sidebarPlugin,
  earlierSessionPlugin,
  uploadsPlugin,
  persistencePlugin,
];
