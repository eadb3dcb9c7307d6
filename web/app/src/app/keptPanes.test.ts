import { expect, test } from "vitest";
import { keepPane, NO_PANES } from "./keptPanes";

const visit = (...roomIds: string[]) =>
  roomIds.reduce((panes, id) => keepPane(panes, id), NO_PANES);

test("evicts the least recent of five rooms, and never reorders the others", () => {
  expect(visit(..."abcdeaf").mounted).toEqual([..."acdef"]);
});

test("mounts the next room behind the shown one", () => {
  expect(keepPane(visit(..."abcde"), "f", "e").byRecency).toEqual([..."efdcb"]);
});
