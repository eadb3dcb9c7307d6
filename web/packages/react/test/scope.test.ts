import { expect, test } from "vitest";
import { scopeStyles } from "../build/scope.ts";

const OWN = ":where(:not(.kodama-custom *))";

test.each([
  ["@layer base{html,:host{a:b}}", ":where(.kodama),:where(.kodama){a:b}"],
  ["@layer base{::backdrop{a:b}}", `.kodama.kodama :where(*)${OWN}::backdrop{a:b}`],
  ["@layer base{ul li:before{a:b}}", `.kodama.kodama :where(ul li)${OWN}:before{a:b}`],
  ["@layer utilities{.x\\:after{a:b}}", `.kodama.kodama .x\\:after${OWN}{a:b}`],
  ["@layer a,b;@media print{p{a:b}}", `@media print{.kodama.kodama.kodama.kodama p${OWN}{a:b}}`],
])("limits %s to the root element", (css, scoped) => {
  expect(scopeStyles(css)).toBe(scoped);
});

test("prefixes global names, and converts rem to pixels", () => {
  const css =
    "@property --tw-x{inherits:false}@keyframes spin{to{top:.5rem}}:root{--animate-spin:spin 1s;animation:var(--animate-spin),spin}";

  expect(scopeStyles(css)).toBe(
    "@property --kodama-tw-x{inherits:false}@keyframes kodama-spin{to{top:8px}}" +
      ":where(.kodama){--animate-spin:kodama-spin 1s;animation:var(--animate-spin),kodama-spin}",
  );
});
