import { Chat } from "@kodama/chat";
import {
  Database,
  IndexedDbTokenStore,
  KodamaApi,
  UnauthenticatedError,
  WebLocks,
} from "@kodama/client";
import { host, readStorage, storageKeys, writeStorage } from "@kodama/ui/browser";
import { PLUGINS } from "./embeddedChat";

/**
 * Tracks whose drafts, unsent messages and files this browser stores, and deletes them. The widget
 * can share its storage with the web app and with the widgets of other applications on the same
 * site, so each user is recorded with the origin of the application's token endpoint.
 */
const USER_PREFIX = "kodama.embedded.";
const SIGNAL_PREFIX = "kodama.signOut.";

/** The keys by which users are found who were stored without being recorded, as by 0.5.0. */
const USER_DATA = /^kodama\.(?:draft\w*|files|reads)\.(\d+)/;

/** How long a page that is closing, or that checks its token endpoint, may keep its lock. */
const LOCK_WAIT_MS = 2_000;

/** `end` signs a user's other tabs out. With `check`, each asks its own token endpoint. */
type Signal = "end" | "check";

const lockOf = (userId: string) => `kodama:embedded:${userId}`;

/** Records a user, and protects the data from `eraseIfUnused` in all tabs until `closed` aborts. */
export async function holdUser(userId: string, app: string, closed: AbortSignal): Promise<void> {
  await new Promise<void>((held) => {
    const holding = navigator.locks?.request(lockOf(userId), { mode: "shared" }, () => {
      held();
      return closed.aborted || new Promise((release) => closed.addEventListener("abort", release));
    });
    // Locks are unavailable without HTTPS, and if the browser blocks storage.
    Promise.resolve(holding).then(
      () => held(),
      () => held(),
    );
  });
  writeStorage(USER_PREFIX + userId, app);
}

/** Returns the stored users of one application, or of all. */
export function storedUsers(app: string | undefined): readonly string[] {
  const recorded = storageKeys(USER_PREFIX)
    .filter((key) => app === undefined || readStorage(key) === app)
    .map((key) => key.slice(USER_PREFIX.length));
  const unrecorded = (host.origin === location.origin ? [] : storageKeys("kodama."))
    .flatMap((key) => USER_DATA.exec(key)?.[1] ?? [])
    .filter((userId) => readStorage(USER_PREFIX + userId) === null);
  return [...new Set([...recorded, ...unrecorded])];
}

/** Returns a chat that never connects, to count or delete a user's stored data. */
export function storedChat(userId: string): Chat {
  const user = { userId, username: "", displayName: "" };
  const accessToken = () => Promise.reject(new UnauthenticatedError("not signed in"));
  const session = { user, accessToken, api: new KodamaApi({ tokens: { accessToken } }) };
  return new Chat(session, user, undefined, PLUGINS, { cursors: undefined });
}

/** Deletes a user's data, unless the user is still signed in to the web app that shares it. */
export async function erase(chat: Chat): Promise<void> {
  const { userId } = chat.client;
  if ((await webAppUserId()) !== userId) {
    await chat.signOut();
    writeStorage(USER_PREFIX + userId, null);
  }
}

/** Like `erase`, but keeps the data of a user whom another tab's token endpoint still confirms. */
export async function eraseIfUnused(chat: Chat): Promise<void> {
  const { userId } = chat.client;
  signalOtherTabs(userId, "check");
  const noLock = () => undefined;
  const release = await new WebLocks(navigator.locks)
    .take(lockOf(userId), LOCK_WAIT_MS)
    .catch(() => noLock);
  if (release) {
    await erase(chat).finally(release);
  }
}

export function signalOtherTabs(userId: string, signal: Signal): void {
  writeStorage(SIGNAL_PREFIX + userId, signal);
  writeStorage(SIGNAL_PREFIX + userId, null);
}

export function onSignal(
  userId: string,
  listeners: Record<Signal, () => void>,
  closed: AbortSignal,
): void {
  addEventListener(
    "storage",
    ({ key, newValue }) => key === SIGNAL_PREFIX + userId && listeners[newValue as Signal]?.(),
    { signal: closed },
  );
}

async function webAppUserId(): Promise<string | undefined> {
  try {
    return (await new IndexedDbTokenStore(new Database(indexedDB)).load())?.user.userId;
  } catch {
    return undefined; // Without IndexedDB, the web app stores no session.
  }
}
