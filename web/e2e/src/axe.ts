import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { AxeResults } from "axe-core";
import type { Page } from "playwright-core";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** What axe finds to be serious or critical, in light colours and in dark ones. */
export async function violations(page: Page, screen: string): Promise<string[]> {
  if (!(await page.evaluate(() => "axe" in window))) {
    await page.evaluate(AXE);
  }
  const found: string[] = [];
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor({ state: "attached" });
    // Colours that are still fading in are not those that people read; what moves for ever does not end.
    await page.evaluate(() => {
      const passing = document
        .getAnimations()
        .filter(
          (animation) => animation.effect?.getComputedTiming().endTime !== Number.POSITIVE_INFINITY,
        );
      return Promise.all(passing.map((animation) => animation.finished.catch(() => undefined)));
    });
    // What is in order is not described, and stays there.
    const violations = await page.evaluate<AxeResults["violations"]>(
      "axe.run({ resultTypes: ['violations'] }).then((results) => results.violations)",
    );
    for (const { id, impact, nodes } of violations) {
      if (impact === "serious" || impact === "critical") {
        const where = nodes.map((node) => node.html).join("\n");
        found.push(`${screen}, ${colorScheme}: ${id}: ${where}`);
      }
    }
  }
  return found;
}
