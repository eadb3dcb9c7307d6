import { type Entry, GROUPS, type Group } from "./entries";
import type { Place } from "./held";

/**
 * Returns the entries by group. Those that are shown keep their order, and new ones follow them. While
 * the pointer is on a group, no row changes its group, and new rows of earlier groups are omitted.
 */
export function arrange(
  entries: readonly Entry[],
  shown: readonly Place[],
  pointed: Group | undefined,
): Entry[] {
  const added = new Map(entries.map((entry) => [entry.key, entry]));
  const kept = shown.flatMap(({ key, group }) => {
    const entry = added.get(key);
    added.delete(key);
    return entry ? (pointed ? { ...entry, group } : entry) : [];
  });
  const rank = (group: Group) => GROUPS.indexOf(group);
  const below = [...added.values()].filter(({ group }) => !pointed || rank(group) >= rank(pointed));
  return [...kept, ...below].sort((a, b) => rank(a.group) - rank(b.group));
}
