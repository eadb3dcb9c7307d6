import type { Route } from "@kodama/ui/browser";

export const FILE_TYPES = [
  "all",
  "image",
  "pdf",
  "document",
  "spreadsheet",
  "presentation",
  "media",
  "other",
] as const;
export type FileType = (typeof FILE_TYPES)[number];

/** What the user has entered and selected on the search page. It is stored in the URL. */
export interface SearchView {
  /** The text in the search field. */
  readonly text: string;
  readonly sort: "newest" | "best";
  readonly tab: "messages" | "files";
  /** The filter of the Files tab. */
  readonly type: FileType;
}

export const DEFAULT_VIEW: SearchView = { text: "", sort: "newest", tab: "messages", type: "all" };

const PARAMETERS = { text: "q", sort: "sort", tab: "tab", type: "type" } as const;

/** Encodes the fields that differ from their defaults. */
export function formatView(view: Partial<SearchView>): string {
  const params = new URLSearchParams();
  for (const field of Object.keys(PARAMETERS) as (keyof SearchView)[]) {
    const value = view[field];
    if (value !== undefined && value !== DEFAULT_VIEW[field]) {
      params.set(PARAMETERS[field], value);
    }
  }
  return params.toString();
}

/** Decodes a view. An unknown value becomes the default. */
export function parseView(encoded: string): SearchView {
  const params = new URLSearchParams(encoded);
  return {
    text: params.get("q") ?? "",
    sort: params.get("sort") === "best" ? "best" : "newest",
    tab: params.get("tab") === "files" ? "files" : "messages",
    type: FILE_TYPES.find((type) => type === params.get("type")) ?? "all",
  };
}

export function searchRoute(view: Partial<SearchView>): Route {
  return { page: "search", params: formatView(view) };
}
