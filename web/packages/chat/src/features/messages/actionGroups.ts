import type { OfferedAction } from "./useOfferedActions";

type Names = readonly (readonly OfferedAction["name"][])[];
export type ActionGroups = readonly (readonly OfferedAction[])[];

/** The toolbar beside the menu has the reactions and the button for the thread. */
export const MENU: Names = [
  ["quote", "edit", "forward", "translate"],
  ["request", "remind", "save", "pin"],
  ["markUnread", "copyLink"],
  ["custom"],
];
export const SHEET: Names = [
  ["quote", "thread", "edit", "translate"],
  ["request", "remind", "save", "pin"],
  ["copy", "markUnread"],
  ["custom"],
];
const MODERATION: readonly OfferedAction["name"][] = ["report", "block"];
/** A menu with at most this many built-in actions needs no submenu. */
const SHORT_MENU = 5;

/** Divides actions into the common ones, those of the submenu, and the destructive ones. */
export function groupActions(
  actions: readonly OfferedAction[],
  layout: Names,
): Record<"common" | "more" | "last", ActionGroups> {
  const named = (names: Names[number]) =>
    names.flatMap((name) => actions.filter((action) => action.name === name));
  const placed = [...layout.flat(), ...MODERATION, "delete"];
  const filled = (...groups: ActionGroups) => groups.filter(({ length }) => length > 0);
  const common = filled(...layout.map(named));
  const more = filled(
    actions.filter(({ name }) => !placed.includes(name)),
    named(MODERATION),
  );
  const isShort = actions.filter(({ name }) => name !== "custom").length <= SHORT_MENU;
  return {
    common: isShort ? [...common, ...more] : common,
    more: isShort ? [] : more,
    last: filled(named(["delete"])),
  };
}
