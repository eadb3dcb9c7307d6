import { clearStorage } from "@kodama/react/internal/browser/storage";
import type { ChatPlugin } from "@kodama/react/internal/chat/chat";
import { uploadsPlugin } from "@kodama/react/internal/features/attachments/plugin";
import { draftsPlugin } from "@kodama/react/internal/features/drafts/plugin";
import { ephemeralPlugin } from "@kodama/react/internal/features/integrations/bots/commandResponses";
import { scheduledPlugin } from "@kodama/react/internal/features/scheduled/scheduledList";
import { callsPlugin } from "../features/calls/store";
import { inboxPlugin } from "../features/inbox/plugin";
import { applyLargeChannelDefault } from "../features/notifications/largeChannels";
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
  inboxPlugin,
  offlinePlugin,
  searchPlugin,
  sidebarPlugin,
  earlierSessionPlugin,
  uploadsPlugin,
];
