import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "@playwright/test";
import type { AxeResults } from "axe-core";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Disables the rules whose violations are never reported. */
const SKIP_MILD_RULES = `axe.configure({
  rules: axe._audit.rules
    .filter(({ impact }) => impact === "minor" || impact === "moderate")
    .map(({ id }) => ({ id, enabled: false })),
})`;

/** A theme changes only colors, so the dark one needs only the rules that read colors. */
const RULES = {
  dark: { runOnly: ["color-contrast", "link-in-text-block"] },
  light: {
    rules: { "target-size": { enabled: true }, "label-content-name-mismatch": { enabled: true } },
  },
};

/** Returns the serious and critical axe violations of the web app, in both the light and the dark theme. */
export async function violations(page: Page, screen: string): Promise<string[]> {
  const found: string[] = [];
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor({ state: "attached" });
    found.push(...(await violationsInTheme(page, screen, colorScheme)));
  }
  return found;
}

/** Returns the serious and critical axe violations of any page, as it is. */
export async function violationsInTheme(
  page: Page,
  screen: string,
  colorScheme: keyof typeof RULES,
): Promise<string[]> {
  if (!(await page.evaluate(() => "axe" in window))) {
    // Unlike the `eval` in `page.evaluate`, a script is compiled only once for each renderer process.
    const devtools = await page.context().newCDPSession(page);
    await devtools.send("Runtime.evaluate", { expression: AXE });
    await page.evaluate(SKIP_MILD_RULES);
  }
  // Wait for finite animations, because contrast is wrong during a fade. Infinite ones never
  // finish.
  await page.evaluate(() => {
    const passing = document
      .getAnimations()
      .filter(
        (animation) => animation.effect?.getComputedTiming().endTime !== Number.POSITIVE_INFINITY,
      );
    return Promise.all(passing.map((animation) => animation.finished.catch(() => undefined)));
  });
  // Only violations are detailed and transferred from the page.
  const options = JSON.stringify({ resultTypes: ["violations"], ...RULES[colorScheme] });
  const violations = await page.evaluate<AxeResults["violations"]>(
    `axe.run(${options}).then((results) => results.violations)`,
  );
  return violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .map(
      ({ id, nodes }) =>
        `${screen}, ${colorScheme}: ${id}: ${nodes.map((node) => node.html).join("\n")}`,
    );
}
