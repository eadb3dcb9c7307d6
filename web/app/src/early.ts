import { importTexts } from "virtual:texts";
import { openingPage } from "@kodama/chat";
import { firstPage, KodamaApi, Session } from "@kodama/client";
import { parseRoute, readStorage } from "@kodama/ui/browser";
import { applyLanguage, LANGUAGE_KEY, matchLanguage } from "@kodama/ui/i18n";
import { watchProxySession } from "@kodama/ui/requests";
import { SERVER } from "./browser/base";
import { currentLease } from "./browser/offlineLease";
import { fetchOrUsePrefetched, prefetch } from "./browser/prefetch";
import { isAtInbox } from "./browser/router";

/*
 * This small, separate script runs while the other scripts are still loading. It restores the
 * session and prefetches the data that the app needs first.
 */

const language = matchLanguage(readStorage(LANGUAGE_KEY), ...navigator.languages);
applyLanguage(language);

// Replaces the global function, because the sign-in pages create their own API clients.
globalThis.fetch = watchProxySession(SERVER, fetch);

export const session = new Session({ baseUrl: SERVER, fetch: fetchOrUsePrefetched });

async function prefetchChat(): Promise<void> {
  const api = new KodamaApi({ baseUrl: SERVER, tokens: session, fetch: prefetch });
  const route = parseRoute(location.pathname);
  const isInbox = isAtInbox();
  if (isInbox) {
    import("./app/InboxPane").catch(() => undefined);
  }
  const rooms = api.rooms(isInbox ? { limit: 500 } : {});
  const requested: Promise<unknown>[] = [
    api.profileChanges(),
    api.myState(
      isInbox
        ? ["blocks", "notifications", "requests", "self", "threads"]
        : ["blocks", "notifications", "self"],
    ),
    rooms,
  ];
  // An offline copy most likely has the messages.
  if (route.page === "room" && !currentLease()) {
    const { roomId, seq } = route;
    const include = ["members", "pins", "events", "authors"] as const;
    const pageAt = (from?: number, lastSeq?: number) =>
      api.messages(roomId, { ...openingPage(firstPage(from), lastSeq), include });
    requested.push(
      pageAt(seq),
      // Without a position, a room opens at its first unread message.
      rooms.then((page) => {
        const room = page.rooms.find((room) => room.roomId === roomId);
        return seq === undefined && room?.unread
          ? pageAt(room.readSeq + 1, room.lastSeq)
          : undefined;
      }),
    );
  }
  await Promise.allSettled(requested);
}

/** Prefetches the sign-in page, the server information and the identity providers. */
async function prefetchSignIn(): Promise<void> {
  void import("./features/signin/AuthPage");
  void importTexts(language, "lazy");
  const api = new KodamaApi({ baseUrl: SERVER, fetch: prefetch });
  await Promise.allSettled([api.server(), api.access.providers()]);
}

// This listener runs before the app's, so the requests are already in flight when the app needs
// them.
const unwatch = session.state.subscribe(() => {
  unwatch();
  void (session.user === undefined ? prefetchSignIn() : prefetchChat());
});
void session.restore();
if (parseRoute(location.pathname).page === "room") {
  import("./features/timeline/TitledRoomPage").catch(() => undefined);
}
void importTexts(language, "initial");
// Warm up date formatting while idle: the first call takes 20 ms or more.
new Intl.DateTimeFormat(language).format();
