import type { TestProject } from "vitest/node";
import { account } from "./accounts.js";
import { KodamaServer } from "./server.js";

declare module "vitest" {
  interface ProvidedContext {
    /** The URL of the server shared by all tests that do not stop it. */
    readonly url: string;
    /** The username of its administrator. */
    readonly admin: string;
    readonly dataDirectory: string;
  }
}

/** Starts the shared server before the first test. The returned function stops it after the last. */
export default async function setup(project: TestProject) {
  if (project.vitest.state.getPaths().every((path) => path.endsWith("/cluster.test.ts"))) {
    return undefined;
  }
  // Allow a local push service, and shorten the notification delays.
  const server = await KodamaServer.start(
    "--outbound.allowed-networks=127.0.0.0/8",
    "--push.wait=1s",
    "--push.pause=1s",
  );
  project.provide("url", server.url);
  project.provide("dataDirectory", server.dataDirectory);
  // The first user becomes the administrator.
  project.provide("admin", (await account(server.url, "Ada")).username);
  return () => server.close();
}
