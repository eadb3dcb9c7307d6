import { expect, it } from "vitest";
import { toCsv } from "./csv";

it("quotes special characters and neutralizes formulas", () => {
  expect(
    toCsv([["森野, まる", '=HYPERLINK("http://x")', "＋81 3", "a\nb", "plain", "-1", "\t=1"]]),
  ).toBe('\ufeff"森野, まる","\'=HYPERLINK(""http://x"")",\'＋81 3,"a\nb",plain,\'-1,\'\t=1\r\n');
});
