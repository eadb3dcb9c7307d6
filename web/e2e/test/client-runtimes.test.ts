/** Runs the TypeScript client against a server, without the globals of a browser or of Node. */

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { account, direct, sendMany } from "../src/accounts.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

async function chatInBareRuntime(...flags: string[]): Promise<unknown> {
  const url = sharedServer.url;
  const [ann, ken] = await Promise.all([account(url, "Ann"), account(url, "Ken")]);
  const { roomId } = await direct(ann, ken);
  await sendMany(url, ann, roomId, ["Hello"]);
  const script = join(import.meta.dirname, "../src/bare-runtime.mjs");
  const command = ["--experimental-vm-modules", script, url, ken.token, roomId, ...flags];
  return JSON.parse((await promisify(execFile)(process.execPath, command)).stdout);
}

test("the client reads, sends and uploads with only the globals of React Native", async () => {
  expect(await chatInBareRuntime()).toEqual({
    texts: ["Hello", "こんにちは"],
    fileSize: 9,
    knowsExpiry: true,
  });
});

test("the client names a missing source of random numbers", async () => {
  expect(await chatInBareRuntime("no-crypto")).toEqual({
    error: expect.stringContaining("crypto.getRandomValues is missing"),
  });
});
