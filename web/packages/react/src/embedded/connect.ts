import type { Chat } from "@kodama/chat";
import { purgeSavedDrafts } from "@kodama/chat/drafts";
import { KodamaApi, TokenSession, UnauthenticatedError } from "@kodama/client";
import { embed, host } from "@kodama/ui/browser";
import { createChat } from "./embeddedChat";
import {
  erase,
  eraseIfUnused,
  holdUser,
  onSignal,
  signalOtherTabs,
  storedChat,
  storedUsers,
} from "./storedUsers";

interface Options {
  readonly baseUrl: string;
  readonly tokenUrl: string;
  readonly tokenFetch: typeof fetch;
  readonly threads: boolean;
}

type Report = (result: Chat | "signedOut") => void;

/** The page's last session, also after it has closed. */
let latest: EmbeddedSession | undefined;

/** Opens the chat of the token endpoint's user, and reports it. Returns a function that closes it. */
export function connect(options: Options, report: Report): () => void {
  embed(options.baseUrl);
  const session = new EmbeddedSession(options, report);
  latest = session;
  void session.open();
  return () => session.close();
}

export async function signOut(): Promise<void> {
  // Deletions that could still be undone are sent first. They must not delay the erasure.
  const flushed = latest?.openChat?.client.changes.flush();
  latest?.end();
  const erased = chatsToErase().map((chat) => {
    signalOtherTabs(chat.client.userId, "end");
    return erase(chat);
  });
  await Promise.all([flushed, ...erased]);
}

export async function countUnsent(): Promise<number> {
  const chats = latest?.openChat ? [latest.openChat] : chatsToErase().map(asStored);
  const counts = await Promise.all(chats.map((chat) => chat.countUnsynced()));
  return counts.reduce((sum, count) => sum + count, 0);
}

/** A closed chat still lists the messages that were deleted, or sent by another tab. */
const asStored = (chat: Chat) => storedChat(chat.client.userId);

/** Returns the chat of this page's user, or of all stored users if the page has had none. */
function chatsToErase(): readonly Chat[] {
  return latest?.chat ? [latest.chat] : storedUsers(latest?.app).map(storedChat);
}

/**
 * The chat of one mounted provider. Stored data is deleted only when the token endpoint returns 401,
 * 403 or another user's token, and never because a request fails or the server rejects a token.
 */
class EmbeddedSession {
  /** The origin of the token endpoint. */
  readonly app: string;
  chat: Chat | undefined;
  readonly #options: Options;
  readonly #report: Report;
  readonly #closed = new AbortController();

  constructor(options: Options, report: Report) {
    this.app = new URL(options.tokenUrl, location.href).origin;
    this.#report = report;
    this.#options = {
      ...options,
      baseUrl: host.origin + host.base,
      tokenFetch: async (...request) => {
        const response = await options.tokenFetch(...request);
        if (response.status === 401 || response.status === 403) {
          this.#onOtherUser(undefined);
        }
        return response;
      },
    };
  }

  get openChat(): Chat | undefined {
    return this.#closed.signal.aborted ? undefined : this.chat;
  }

  async open(): Promise<void> {
    const { signal } = this.#closed;
    try {
      const chat = createChat(
        await TokenSession.open({ ...this.#options, signal }),
        this.#options.threads,
      );
      await holdUser(chat.client.userId, this.app, signal);
      signal.throwIfAborted();
      this.#start(chat);
    } catch (error) {
      if (error instanceof UnauthenticatedError) {
        this.end();
      } else if (!signal.aborted) {
        reportError(error); // Temporary failures were retried, so this is a mistake in the setup.
      }
    }
  }

  /** Closes the chat when the provider unmounts, which a sign-out of the application can cause. */
  close(): void {
    const wasOpen = this.openChat !== undefined;
    this.#closed.abort();
    if (wasOpen) {
      void this.#check();
    }
  }

  /** Closes the chat, and reports a sign-out. */
  end(): void {
    if (!this.#closed.signal.aborted) {
      this.#closed.abort();
      this.#report("signedOut");
    }
  }

  #start(chat: Chat): void {
    const { signal } = this.#closed;
    const { userId, connection } = chat.client;
    this.chat = chat;
    if (host.origin === location.origin) {
      purgeSavedDrafts(userId); // Those of the web app's users, whose unsent work stays.
    }
    this.#eraseUsersExcept(userId);
    chat.start();
    signal.addEventListener("abort", () => chat.close());
    connection.subscribe(() => {
      const state = connection.get();
      if (state.status === "stopped" && state.reason === "unauthenticated" && !signal.aborted) {
        this.end();
        void this.#check();
      }
    });
    const end = () => {
      this.end();
      erase(chat).catch(reportError);
    };
    onSignal(userId, { end, check: () => void this.#check() }, signal);
    this.#report(chat);
  }

  /** Asks the token endpoint once who is signed in. */
  async #check(): Promise<void> {
    const { baseUrl, tokenUrl, tokenFetch } = this.#options;
    try {
      const headers = { Accept: "text/plain" };
      const response = await tokenFetch(tokenUrl, { headers, cache: "no-store" });
      if (response.ok) {
        const token = { value: (await response.text()).trim(), expiresAtMs: undefined };
        const tokens = { accessToken: async () => token };
        const { userId } = await new KodamaApi({ baseUrl, tokens }).me();
        if (userId !== this.chat?.client.userId) {
          this.#onOtherUser(userId);
        }
      }
    } catch {
      // The user may still be signed in, so the data stays.
    }
  }

  /** @param userId undefined if no user is signed in */
  #onOtherUser(userId: string | undefined): void {
    // A late response must not delete the data of the session that has replaced this one.
    if (latest === this || !this.#closed.signal.aborted) {
      this.end();
      this.#eraseUsersExcept(userId);
    }
  }

  #eraseUsersExcept(signedInUserId: string | undefined): void {
    for (const userId of storedUsers(this.app).filter((id) => id !== signedInUserId)) {
      // Its own chat waits for its pending writes.
      const chat = this.chat?.client.userId === userId ? this.chat : storedChat(userId);
      eraseIfUnused(chat).catch(reportError);
    }
  }
}
