import type { KodamaApi, UserAccount, UserSearch } from "@kodama/client";
import { useState } from "react";

/** The values of each filter. */
export const FILTERS = {
  role: ["admin", "user_manager", "member", "guest", "bot"],
  status: ["active", "deactivated"],
  two_factor: ["on", "off"],
  source: ["local", "sso", "ldap", "scim"],
  last_seen: ["within-7", "within-30", "over-30", "over-90", "never"],
} as const;

export const COLUMNS = [
  "name",
  "role",
  "status",
  "two_factor",
  "source",
  "last_seen",
  "created",
] as const;
export type Column = (typeof COLUMNS)[number];

const CHOICES = { ...FILTERS, sort: COLUMNS, order: ["asc", "desc"] } as const;

/** The search text, filters and order of the user table, named as in its URL. */
export type UserView = {
  readonly [Name in keyof typeof CHOICES]?: (typeof CHOICES)[Name][number];
} & { readonly query?: string };

/** Sets parameters. An empty value removes one. */
export type ChangeView = (change: { readonly [Name in keyof UserView]?: string }) => void;

/** Ignores unknown parameters and values. */
export function parseView(search: string): UserView {
  return Object.fromEntries(
    [...new URLSearchParams(search)].filter(
      ([name, value]) =>
        name === "query" ||
        Object.entries<readonly string[]>(CHOICES).some(
          ([key, values]) => key === name && values.includes(value),
        ),
    ),
  );
}

/** Returns the query string, and a function that changes it without adding a history entry. */
export function useViewInUrl(): readonly [string, ChangeView] {
  const [search, setSearch] = useState(location.search);
  const change: ChangeView = (changed) => {
    const url = new URL(location.href);
    const entries = Object.entries({ ...parseView(search), ...changed });
    url.search = String(new URLSearchParams(entries.filter(([, value]) => value)));
    history.replaceState(history.state, "", url);
    setSearch(url.search);
  };
  return [search, change];
}

export function sortingOf({ sort = "created", order }: UserView) {
  return { sort, order: order ?? (sort === "created" || sort === "last_seen" ? "desc" : "asc") };
}

/** Returns the filters of a view as the API names them. */
export function toFilters({ query, role, status, source, ...view }: UserView): UserSearch {
  const [period, days] = view.last_seen?.split("-") ?? [];
  const since = new Date(days ? Date.now() - Number(days) * 86_400_000 : 0).toISOString();
  return {
    query: query?.trim(),
    role,
    status,
    source,
    twoFactor: view.two_factor && view.two_factor === "on",
    ...(period && (period === "within" ? { activeSince: since } : { inactiveSince: since })),
  };
}

/** The server's maximum page size. */
const PAGE_SIZE = 200;

/** Loads every matching user. It uses the default order, whose pages cost the server least. */
export async function loadAllUsers(
  api: KodamaApi,
  filters: UserSearch,
): Promise<readonly UserAccount[]> {
  const users: UserAccount[] = [];
  let cursor: string | undefined;
  do {
    const page = await api.admin.people({ ...filters, cursor, limit: PAGE_SIZE });
    users.push(...page.users);
    cursor = page.nextCursor;
  } while (cursor !== undefined);
  return users;
}
