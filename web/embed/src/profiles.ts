import type { KodamaApi, Message, PageFetcher, User } from "@kodama/client";

/** The server's limit for one lookup. */
const MAX_IDS = 100;

/** The profiles of the users that the room's messages name. */
export class Profiles {
  readonly users = new Map<string, User>();
  readonly #api: KodamaApi;
  readonly #requested = new Set<string>();

  constructor(api: KodamaApi) {
    this.#api = api;
  }

  /** Fetches a page together with its authors, and the first page also with the members. */
  readonly fetchPage: PageFetcher = async (roomId, range, { signal, isFirst }) => {
    const page = await this.#api.messages(
      roomId,
      { ...range, include: isFirst ? ["members", "authors"] : ["authors"] },
      { signal },
    );
    const { members, authors } = page.included ?? {};
    this.add([...(members?.members ?? []), ...(authors?.users ?? [])]);
    return page;
  };

  add(users: readonly User[]): void {
    for (const user of users) {
      this.users.set(user.userId, user);
    }
  }

  /**
   * Fetches up to 100 users that the messages name and no page included. Returns whether it fetched
   * any. After a failure, the next call tries again.
   */
  async loadMissing(messages: readonly Message[]): Promise<boolean> {
    const named = messages.flatMap((message) => [
      message,
      message.forwarded,
      ...(message.mentions ?? []),
    ]);
    const missing = [...new Set(named.flatMap((part) => part?.userId ?? []))]
      .filter((userId) => !this.users.has(userId) && !this.#requested.has(userId))
      .slice(0, MAX_IDS);
    if (missing.length === 0) {
      return false;
    }
    for (const userId of missing) {
      this.#requested.add(userId);
    }
    try {
      this.add(await this.#api.users(missing));
      return true;
    } catch {
      this.#requested.clear();
      return false;
    }
  }
}
