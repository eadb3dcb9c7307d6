import { type KodamaApi, type Message, ProblemError, type SearchResult } from "@kodama/client";
import { createStore } from "zustand/vanilla";
import { SearchHistory } from "./searchHistory";

export type Sort = "newest" | "best";

interface State {
  /** The text in the search field. */
  readonly text: string;
  readonly sort: Sort;
  /** The query of the current results, which stay visible until newer ones arrive. */
  readonly found: string;
  readonly messages: readonly SearchResult[];
  readonly cursor: string | undefined;
  /** The server is still building its index, so messages may be missing. */
  readonly incomplete?: boolean | undefined;
  readonly searching: boolean;
  readonly failure: unknown;
}

const EMPTY = {
  found: "",
  messages: [],
  cursor: undefined,
  searching: false,
  failure: null,
} as const satisfies Partial<State>;
const PAGE_SIZE = 30;
const DEBOUNCE_MS = 200;
/** A partial word in kana is not the intended query, but some keyboards are always composing. */
const COMPOSING_DEBOUNCE_MS = 700;

/**
 * The search query and its results. They persist while the user views a result, so that going back
 * restores the list.
 */
export class MessageSearch {
  readonly store = createStore<State>(() => ({ ...EMPTY, text: "", sort: "newest" }));
  readonly recent: SearchHistory;
  /** The result to focus when the user returns to the page. Null for a new search. */
  returnTo: { readonly messageId?: string } | null = null;
  /** Turns the text of the field into a query. The lazily loaded results page sets it. */
  toQuery = (text: string) => text.trim();
  readonly #api: Pick<KodamaApi, "search">;
  #query = "";
  #request = new AbortController();
  #debounce: ReturnType<typeof setTimeout> | undefined;

  constructor(api: Pick<KodamaApi, "search">, userId: string) {
    this.#api = api;
    this.recent = new SearchHistory(userId);
  }

  /** Starts a new search with this initial text. */
  begin(text = ""): void {
    this.returnTo = null;
    this.setText(text);
  }

  /** Sets the text of the field. The search is debounced. */
  setText(text: string, isComposing = false): void {
    const query = this.toQuery(text);
    const isSame = query === this.#query;
    const isWaiting = this.#debounce !== undefined;
    this.#query = query;
    if (isSame && !isWaiting) {
      this.store.setState({ text });
      return;
    }
    this.#stop();
    if (query === "") {
      this.store.setState({ ...EMPTY, text });
      return;
    }
    this.store.setState({ text, searching: true, failure: null });
    this.#debounce = setTimeout(
      () => void this.#fetch(undefined),
      isComposing ? COMPOSING_DEBOUNCE_MS : DEBOUNCE_MS,
    );
  }

  setSort(sort: Sort): void {
    this.store.setState({ sort });
    if (this.#query !== "") {
      void this.#fetch(undefined);
    }
  }

  /** Retries the last request if it failed. */
  retry(): void {
    const { failure, cursor } = this.store.getState();
    if (failure !== null) {
      void this.#fetch(cursor);
    }
  }

  /** Requests the next page, if there is one and no request is in flight. */
  loadMore(): void {
    const { cursor, searching, failure } = this.store.getState();
    if (cursor !== undefined && !searching && failure === null) {
      void this.#fetch(cursor);
    }
  }

  /** Applies an edit or deletion to the results. An edit invalidates the match positions. */
  changed(message: Message): void {
    const isOlder = ({ messageId, rev = 0 }: Message) =>
      messageId === message.messageId && rev < (message.rev ?? 0);
    const { messages } = this.store.getState();
    if (messages.some(isOlder)) {
      const next = messages.flatMap((item) => (isOlder(item) ? stateOf(message, item) : item));
      this.store.setState({ messages: next });
    }
  }

  /** Cancels the pending and in-flight requests. */
  #stop(): void {
    clearTimeout(this.#debounce);
    this.#debounce = undefined;
    this.#request.abort();
  }

  async #fetch(cursor: string | undefined): Promise<void> {
    this.#stop();
    this.#request = new AbortController();
    const { signal } = this.#request;
    const { sort } = this.store.getState();
    const query = this.#query;
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    const first = cursor === undefined;
    this.store.setState({ searching: true, failure: null });
    const end = (result: Partial<State>) => {
      if (!signal.aborted) {
        this.store.setState({ searching: false, ...result });
      }
    };
    try {
      const page = await this.#api.search(query, {
        sort,
        timeZone,
        cursor,
        limit: PAGE_SIZE,
        preview: true,
        signal,
      });
      const before = first ? [] : this.store.getState().messages;
      const known = new Set(before.map(({ messageId }) => messageId));
      end({
        found: query,
        messages: [...before, ...page.messages.filter(({ messageId }) => !known.has(messageId))],
        cursor: page.nextCursor,
        // A later page can come from another server, and does not fill the gaps of earlier ones.
        incomplete: page.incomplete || (!first && this.store.getState().incomplete),
      });
    } catch (failure) {
      // A 422 means that the query has no searchable terms, such as only punctuation. That is not
      // an error.
      const isNothing = failure instanceof ProblemError && failure.status === 422;
      end({
        ...((isNothing || first) && { ...EMPTY, found: query }),
        failure: isNothing ? null : failure,
      });
    }
  }
}

function stateOf(message: Message, { content, matches }: SearchResult): readonly SearchResult[] {
  if (message.messageType === "deleted") {
    return [];
  }
  return [message.content === content && matches ? { ...message, matches } : message];
}
