import type { Group, KodamaApi } from "@kodama/client";

/** Loads every page of the user groups. */
export async function allGroups(api: KodamaApi, signal: AbortSignal): Promise<readonly Group[]> {
  const groups: Group[] = [];
  let cursor: string | undefined;
  do {
    const page = await api.admin.groups.list({ cursor, limit: 200 }, { signal });
    groups.push(...page.groups);
    cursor = page.nextCursor;
  } while (cursor !== undefined);
  return groups;
}
