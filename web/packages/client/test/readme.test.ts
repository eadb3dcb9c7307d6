import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";

const read = (path: string) => readFile(new URL(path, import.meta.url), "utf8");

it("should show the examples that are type-checked", async () => {
  const shown = (await read("../README.md")).matchAll(/```ts\n([\s\S]*?)```/g);
  const examples = ["chat", "live-events", "unread-state", "search"].map((name) =>
    read(`../example/${name}.ts`),
  );
  expect([...shown].map(([, text]) => text)).toEqual(await Promise.all(examples));
});
