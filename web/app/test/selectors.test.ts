import { expect, test } from "vitest";
import { optimizeSelectors } from "../../build/selectors";

test("rewrites child selectors so that they match by parent", () => {
  expect(optimizeSelectors(":where(.divide-y>:not(:last-child)){border:1px}.a>b{color:red}")).toBe(
    ":where(.divide-y)>:where(:not(:last-child)){border:1px}.a>b{color:red}",
  );
});
