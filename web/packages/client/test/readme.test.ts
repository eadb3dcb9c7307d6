import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";

const read = (path: string) => readFile(new URL(path, import.meta.url), "utf8");

it.each([
  ["../README.md", ["chat", "live-events", "unread-state", "search"]],
  ["../../../../docs/develop/managed-rooms.md", ["backend"]],
])("should show the examples that are type-checked in %s", async (page, names) => {
  const shown = (await read(page)).matchAll(/```ts\n([\s\S]*?)```/g);
  const examples = names.map((name) => read(`../example/${name}.ts`));
  expect([...shown].map(([, text]) => text)).toEqual(await Promise.all(examples));
});
