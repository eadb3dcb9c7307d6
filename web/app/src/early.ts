import { firstPage, KodamaApi, Session } from "@kodama/client";
import { SERVER } from "./browser/base";
import { fetchOrUsePrefetched, prefetch } from "./browser/prefetch";
import { parseRoute } from "./browser/router";
import { readStorage, SNAPSHOT_KEY } from "./browser/storage";

/*
 * This small, separate script runs while the other scripts are still loading. It restores the
 * session and prefetches the data that the app needs first.
 */

export const session = new Session({ baseUrl: SERVER, fetch: fetchOrUsePrefetched });

async function prefetchChat(): Promise<void> {
  void import("./app/ChatPage");
  const api = new KodamaApi({ baseUrl: SERVER, tokens: session, fetch: prefetch });
  const route = parseRoute(location.pathname);
  const requested: Promise<unknown>[] = [api.rooms(), api.me(), api.moderation.blockedUsers()];
  if (route.page === "room") {
    const { roomId, seq } = route;
    requested.push(
      api.messages(roomId, firstPage(seq)),
      seq === undefined ? prefetchUnread(roomId, api) : api.room(roomId),
    );
  }
  await Promise.allSettled(requested);
}

/** Prefetches the sign-in page, the server information and the identity providers. */
async function prefetchSignIn(): Promise<void> {
  void import("./features/signin/AuthPage");
  const api = new KodamaApi({ baseUrl: SERVER, fetch: prefetch });
  await Promise.allSettled([api.server(), api.access.providers()]);
}

/** Prefetches the page at the first unread message, which is where a room opens. */
async function prefetchUnread(roomId: string, api: KodamaApi): Promise<void> {
  const { unread, readSeq } = await api.room(roomId);
  if (unread > 0) {
    await api.messages(roomId, firstPage(readSeq + 1));
  }
}

// This listener runs before the app's, so the requests are already in flight when the app needs
// them.
const unwatch = session.state.subscribe(() => {
  unwatch();
  void (session.user === undefined ? prefetchSignIn() : prefetchChat());
});
void session.restore();
if (readStorage(SNAPSHOT_KEY) !== null) {
  void import("./app/ChatPage"); // The user is very likely signed in.
}
// Prefetch the translations for the language that `boot.js` selected.
void (document.documentElement.lang === "ja" ? import("./i18n/ja") : import("./i18n/en"));
// Warm up date formatting while idle: the first call takes 20 ms or more.
new Intl.DateTimeFormat(document.documentElement.lang).format();
