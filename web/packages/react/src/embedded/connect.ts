import {
  type Self,
  TokenSession,
  type TokenUrlOptions,
  UnauthenticatedError,
} from "@kodama/client";
import { embed, host } from "../browser/host";
import { readStorage, storageKeys, writeStorage } from "../browser/storage";
import { Chat, type ChatPlugin } from "../chat/chat";
import { uploadsPlugin } from "../features/attachments/plugin";
import { draftsOf, draftsPlugin } from "../features/drafts/plugin";
import { purgeSavedDrafts } from "../features/drafts/savedDrafts";
import { ephemeralPlugin } from "../features/integrations/bots/commandResponses";

const PLUGINS: readonly ChatPlugin[] = [draftsPlugin, ephemeralPlugin, uploadsPlugin];

/** Opens the chat of the token endpoint's user, and reports it. Returns a function that closes it. */
export function connect(
  options: TokenUrlOptions & { readonly baseUrl: string },
  report: (result: Chat | "signedOut") => void,
): () => void {
  embed(options.baseUrl);
  const closed = new AbortController();
  const { signal } = closed;
  const start = (session: TokenSession) => {
    signal.throwIfAborted();
    const self = session.user as Self;
    // Without `calls`, so that the server does not count on this page to ring.
    const chat = new Chat(session, self, undefined, PLUGINS, {
      features: ["state", "focus", "ephemeral"],
    });
    purgeSavedDrafts(self.userId);
    chat.start();
    migrateWidgetDrafts(chat);
    signal.addEventListener("abort", () => chat.close());
    report(chat);
  };
  const fail = (error: unknown) => {
    if (signal.aborted) {
      return;
    }
    if (error instanceof UnauthenticatedError) {
      // On the server's own origin, the drafts can belong to a user of the web app.
      if (host.origin !== location.origin) {
        purgeSavedDrafts(undefined);
      }
      report("signedOut");
    } else {
      reportError(error); // Temporary failures were retried, so this is a mistake in the setup.
    }
  };
  TokenSession.open({ ...options, baseUrl: host.origin + host.base, signal })
    .then(start)
    .catch(fail);
  return () => closed.abort();
}

/** Migrates the drafts that the widget of 0.4.0 stored in `sessionStorage`. */
function migrateWidgetDrafts(chat: Chat): void {
  const prefix = `kodama.widget.${chat.client.userId}.`;
  for (const key of storageKeys(prefix, "sessionStorage")) {
    draftsOf(chat).append(key.slice(prefix.length), readStorage(key, "sessionStorage") ?? "");
    writeStorage(key, null, "sessionStorage");
  }
}
