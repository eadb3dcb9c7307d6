import { firstPage, KodamaApi, Session } from "@kodama/client";
import { SERVER } from "./browser/base";
import { fetchOrUsePrefetched, prefetch } from "./browser/prefetch";
import { parseRoute } from "./browser/router";
import { readStorage, SNAPSHOT_KEY } from "./browser/storage";

/*
 * A small script of its own, which runs while the page's other scripts are still on their way: it reads
 * who is signed in, and asks for what the page will want first.
 */

export const session = new Session({ baseUrl: SERVER, fetch: fetchOrUsePrefetched });

async function prefetchChat(): Promise<void> {
  void import("./app/ChatPage");
  const api = new KodamaApi({ baseUrl: SERVER, tokens: session, fetch: prefetch });
  const route = parseRoute(location.pathname);
  const requested: Promise<unknown>[] = [api.rooms(), api.me()];
  if (route.page === "room") {
    const { roomId, seq } = route;
    requested.push(
      api.messages(roomId, firstPage(seq)),
      seq === undefined ? prefetchUnread(roomId, api) : api.room(roomId),
    );
  }
  await Promise.allSettled(requested);
}

/** What who signs in is asked, and how they may. */
async function prefetchSignIn(): Promise<void> {
  void import("./features/signin/AuthPage");
  const api = new KodamaApi({ baseUrl: SERVER, fetch: prefetch });
  await Promise.allSettled([api.server(), api.access.providers()]);
}

/** A room opens where something is unread. */
async function prefetchUnread(roomId: string, api: KodamaApi): Promise<void> {
  const { unread, readSeq } = await api.room(roomId);
  if (unread > 0) {
    await api.messages(roomId, firstPage(readSeq + 1));
  }
}

// The page hears next who is signed in, and finds these on their way.
const unwatch = session.state.subscribe(() => {
  unwatch();
  void (session.user === undefined ? prefetchSignIn() : prefetchChat());
});
void session.restore();
if (readStorage(SNAPSHOT_KEY) !== null) {
  void import("./app/ChatPage"); // It is sure enough that somebody is.
}
// The texts too; `boot.js` knows in which language.
void (document.documentElement.lang === "ja" ? import("./i18n/ja") : import("./i18n/en"));
// The first format of a date takes a browser 20 ms and more, which here are to spare.
new Intl.DateTimeFormat(document.documentElement.lang).format();
