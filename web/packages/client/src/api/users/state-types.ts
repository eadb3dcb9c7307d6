import type { DraftList } from "../drafts/types.js";
import type { Group } from "../groups/types.js";
import type { MessageList, ThreadPage } from "../messages/types.js";
import type { NotificationSettings } from "../notifications/types.js";
import type { SidebarLayout } from "../rooms/types.js";
import type { SavedMessageList } from "../saved/types.js";
import type { ScheduledMessagePage } from "../scheduled/types.js";
import type { Self, User } from "./types.js";

/** The caller's private state. Each part is the response of its own endpoint. */
export interface UserState {
  readonly self?: Self;
  readonly notifications?: NotificationSettings;
  readonly sidebar?: SidebarLayout;
  readonly drafts?: DraftList;
  /** The first 50. */
  readonly threads?: ThreadPage;
  /** The first 50. */
  readonly mentions?: MessageList;
  /** The first 200. */
  readonly saved?: SavedMessageList;
  readonly blocks?: { readonly users: readonly User[] };
  readonly groups?: { readonly groups: readonly Group[] };
  /** The first 200. */
  readonly scheduled?: ScheduledMessagePage;
}
