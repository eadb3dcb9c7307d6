import { expect, test } from "vitest";
import { matchesWithTypo } from "./typo";

test.each([
  ["engineering", "enginering"],
  ["engineering", "engineeering"],
  ["engineering", "enigneering"],
  ["engineering", "rngineering"],
  ["team-engineering-tokyo", "Enginer"],
  ["Dark", "drak"],
  ["New channel", "new chanel"],
  ["全社マーケティング", "マーケテイング"],
])("%s matches %s", (text, query) => expect(matchesWithTypo(text, query)).toBe(true));

test.each([
  ["engineering", "enginerng"],
  ["engineering", "gineerig"],
  ["Dark", "park"],
  ["Settings", "sent"],
  ["Tea", "ten"],
])("%s does not match %s", (text, query) => expect(matchesWithTypo(text, query)).toBe(false));
