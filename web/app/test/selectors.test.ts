import { expect, test } from "vitest";
import { optimizeSelectors } from "../build/selectors";

test("rules about children are found by whose children they are", () => {
  expect(optimizeSelectors(":where(.divide-y>:not(:last-child)){border:1px}.a>b{color:red}")).toBe(
    ":where(.divide-y)>:where(:not(:last-child)){border:1px}.a>b{color:red}",
  );
});
