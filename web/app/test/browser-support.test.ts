import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkDependency, checkSources } from "../../build/browsers/scripts";
import { checkStyles } from "../../build/browsers/styles";
import type { Violation } from "../../build/browsers/support";
import { MINIMUM_VERSIONS } from "../../build/browsers/versions";

const features = (violations: Violation[]) => violations.map(({ feature }) => feature);

test("finds too new APIs by their types", () => {
  const folder = mkdtempSync(join(tmpdir(), "kodama-browsers-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [config, file] = [join(folder, "tsconfig.json"), join(folder, "code.ts")];
  writeFileSync(config, JSON.stringify({ compilerOptions: { lib: ["ESNext", "DOM"] } }));
  writeFileSync(
    file,
    `// 日本語のコメントがあっても位置はずれない: URL.canParse
    new Map().size; [].toSorted(); URL.canParse?.(""); ({ union: 1 }).union;
    AbortSignal.any([]); document.body.checkVisibility(); new URLSearchParams().size;
    Promise.withResolvers(); new Set().union(new Set()); new Map().keys().toArray();
    requestIdleCallback(() => {}); new Highlight(); new Response().bytes();
    navigator.setAppBadge(); new Intl.DurationFormat(); addEventListener("scrollend", () => {});`,
  );

  expect(features(checkSources(config, [file]))).toEqual([
    "AbortSignal.any",
    "Element.checkVisibility",
    "URLSearchParams.size",
    "Promise.withResolvers",
    "Set.union",
    "Iterator.toArray",
    "Window.requestIdleCallback",
    "Highlight",
    "Request.bytes",
    "Navigator.setAppBadge",
    "Intl.DurationFormat",
    "Element.scrollend_event",
  ]);
});

test("finds too new static calls in dependencies", () => {
  expect(features(checkDependency("a.js", "Object.keys(Object.groupBy(a,b))"))).toEqual([
    "Object.groupBy",
  ]);
});

test("finds too new CSS, and accepts vendor prefixes", () => {
  const css =
    "a:has(b){-webkit-backdrop-filter:none;backdrop-filter:none;anchor-name:--a}" +
    "@scope (a){b:popover-open{color:light-dark(red,blue);grid-template-rows:subgrid}}";
  expect(features(checkStyles("a.css", css))).toEqual([
    "anchor-name",
    "light-dark()",
    "grid-template-rows: subgrid",
    "@scope",
    ":popover-open",
  ]);
});

test("the manual states the versions that the build checks", () => {
  const manual = readFileSync(
    join(import.meta.dirname, "../../../docs/user/getting-started.md"),
    "utf8",
  );
  const { chrome, firefox, safari, safari_ios } = MINIMUM_VERSIONS;
  expect(manual).toContain(`| ${chrome} | ${firefox} | ${safari} | ${safari_ios} |`);
});
