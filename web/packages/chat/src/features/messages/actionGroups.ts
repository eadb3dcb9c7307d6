import type { MessageAction } from "./messageActions";

type Names = readonly (readonly MessageAction["name"][])[];
export type ActionGroups = readonly (readonly MessageAction[])[];

/** The toolbar beside the menu has the reactions and the button for the thread. */
export const MENU: Names = [
  ["quote", "edit", "forward", "translate"],
  ["request", "remind", "save", "pin"],
  ["markUnread", "copyLink"],
];
export const SHEET: Names = [
  ["quote", "thread", "edit", "translate"],
  ["request", "remind", "save", "pin"],
  ["copy", "markUnread"],
];
const MODERATION: readonly MessageAction["name"][] = ["report", "block"];

/** Divides actions into the common ones, those of the submenu, and the destructive ones. */
export function groupActions(
  actions: readonly MessageAction[],
  layout: Names,
): Record<"common" | "more" | "last", ActionGroups> {
  const named = (names: Names[number]) =>
    names.flatMap((name) => actions.filter((action) => action.name === name));
  const placed = [...layout.flat(), ...MODERATION, "delete"];
  const filled = (...groups: ActionGroups) => groups.filter(({ length }) => length > 0);
  return {
    common: filled(...layout.map(named)),
    more: filled(
      actions.filter(({ name }) => !placed.includes(name)),
      named(MODERATION),
    ),
    last: filled(named(["delete"])),
  };
}
