import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const ROOT = join(import.meta.dirname, "../../..");
const TEXT = String.raw`\b(?:message|detail|statusText|getMessage|String\(\w*(?:error|failure|cause)\))(?:\(\))?`;
const MATCHING = new RegExp(
  [
    String.raw`${TEXT}\s*\??\.(?:includes|contains(?=\(["A-Z])|equals|startsWith|endsWith|match|search|indexOf|toLowerCase)\w*\(`,
    `${TEXT} [!=]== "(?!object"|string")[A-Za-z]`,
    String.raw`(?:\.(?:test|exec|matcher)|"\.equals|switch )\([\w.?]*${TEXT}\)`,
  ].join("|"),
  "g",
);

/** Texts that are not errors of the server. */
const EXCEPTIONS = [
  // The stored detail of an audit entry.
  "web/app/src/features/admin/audit/AuditItem.tsx .test(detail)",
  // Browsers use one error name for a refusal by the user and by the operating system.
  "web/packages/chat/src/features/calls/media/devices.ts .test(message)",
];

test.each([
  'refusal?.message.includes("blocked")',
  'error.detail === "Not allowed"',
  "/full/.test(error.message)",
  'String(error).startsWith("The")',
  'e.getMessage().contains("archived")',
])("detects %s", (source) => {
  expect(source.match(MATCHING)).toHaveLength(1);
});

test("clients recognize errors by code and reason, never by text", () => {
  const found = [
    "web/app/src",
    "web/embed/src",
    "web/packages/client/src",
    "web/packages/ui/src",
    "web/packages/chat/src",
    "web/packages/react/src",
    "client/src/main",
  ]
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true }).map((name) => `${folder}/${name}`),
    )
    .filter((file) => /(?<!\.test)\.(tsx?|java)$/.test(file))
    .flatMap((file) =>
      (readFileSync(join(ROOT, file), "utf8").match(MATCHING) ?? []).map((it) => `${file} ${it}`),
    );

  expect(found.sort()).toEqual(EXCEPTIONS);
});
