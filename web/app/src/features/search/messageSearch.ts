import { type KodamaApi, type Message, ProblemError, type SearchResult } from "@kodama/client";
import { createStore } from "zustand/vanilla";
import { SearchHistory } from "./searchHistory";
import { DEFAULT_VIEW, type SearchView } from "./view";

export interface SearchState extends SearchView {
  /** The query of the current results, which stay visible until newer ones arrive. */
  readonly found: string;
  readonly messages: readonly SearchResult[];
  readonly closeMatches: readonly SearchResult[];
  /** The first messages of the threads of the results. */
  readonly threads: readonly SearchResult[];
  /** The nearby messages without which some close matches would not match. */
  readonly context: readonly SearchResult[];
  readonly cursor: string | undefined;
  /** The server's index is not up to date, so messages may be missing. */
  readonly incomplete?: boolean | undefined;
  readonly searching: boolean;
  readonly failure: unknown;
}

const EMPTY = {
  found: "",
  messages: [],
  closeMatches: [],
  threads: [],
  context: [],
  cursor: undefined,
  searching: false,
  failure: null,
} as const satisfies Partial<SearchState>;
/** The parts of the state that hold messages. */
export const RESULT_LISTS = ["messages", "closeMatches", "threads", "context"] as const;
const PAGE_SIZE = 20;
const DEBOUNCE_MS = 200;
/** A partial word in kana is not the intended query, but some keyboards are always composing. */
const COMPOSING_DEBOUNCE_MS = 700;

/**
 * The search query and its results. They persist while the user is on another page, so that going
 * back restores the list.
 */
export class MessageSearch {
  readonly store = createStore<SearchState>(() => ({ ...EMPTY, ...DEFAULT_VIEW }));
  readonly recent: SearchHistory;
  /** Turns the view into a query. The lazily loaded results set it. */
  toQuery = ({ text }: SearchView) => text.trim();
  readonly #api: Pick<KodamaApi, "search">;
  #query = "";
  #request = new AbortController();
  #debounce: ReturnType<typeof setTimeout> | undefined;

  constructor(api: Pick<KodamaApi, "search">, userId: string) {
    this.#api = api;
    this.recent = new SearchHistory(userId);
  }

  /** Sets the text of the field. The search is debounced. */
  setText(text: string, isComposing = false): void {
    const query = this.toQuery({ ...this.store.getState(), text });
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

  /** Changes the view. Searches at once if that changes the request, or with `refreshes`. */
  setView(changes: Partial<SearchView>, refreshes = false): void {
    const before = this.store.getState();
    const view = { ...before, ...changes };
    const query = this.toQuery(view);
    const isSame = query === this.#query && view.sort === before.sort;
    this.#query = query;
    this.store.setState(changes);
    if (query === "") {
      this.#stop();
      this.store.setState(EMPTY);
    } else if (refreshes || !isSame) {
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
    for (const list of RESULT_LISTS) {
      const items = this.store.getState()[list];
      if (items.some(isOlder)) {
        const next = items.flatMap((item) => (isOlder(item) ? stateOf(message, item) : item));
        this.store.setState({ [list]: next });
      }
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
    const end = (result: Partial<SearchState>) => {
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
        close: true,
        signal,
      });
      const before = first ? EMPTY : this.store.getState();
      const messages = [...before.messages, ...without(page.messages, before.messages)];
      end({
        found: query,
        messages,
        closeMatches: without(first ? page.closeMatches : before.closeMatches, messages),
        threads: [...before.threads, ...without(page.threads, before.threads)],
        context: first ? (page.context ?? []) : before.context,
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

function without(items: readonly SearchResult[] | undefined, others: readonly SearchResult[]) {
  const known = new Set(others.map(({ messageId }) => messageId));
  return items?.filter(({ messageId }) => !known.has(messageId)) ?? [];
}

function stateOf(
  message: Message,
  { content, matches, fileMatches, contextSeq }: SearchResult,
): readonly SearchResult[] {
  if (message.messageType === "deleted") {
    return [];
  }
  return [
    {
      ...message,
      ...(message.content === content && matches && { matches }),
      ...(fileMatches && { fileMatches }),
      ...(contextSeq !== undefined && { contextSeq }),
    },
  ];
}
