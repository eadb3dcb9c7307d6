import { execFileSync, spawnSync } from "node:child_process";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "../../..");
const PACKAGE = "web/packages/client";

/**
 * Loads the TypeScript client of a commit from the Git history. It is typed as the current client,
 * which keeps all released exports.
 *
 * @returns undefined if the checkout does not have the commit
 */
export async function releasedClient(
  commit: string,
): Promise<typeof import("@kodama/client") | undefined> {
  if (spawnSync("git", ["cat-file", "-e", commit], { cwd: ROOT }).status !== 0) {
    return undefined;
  }
  const folder = await mkdtemp(join(tmpdir(), "released-client-"));
  const archive = join(folder, "client.tar");
  const paths = [`${PACKAGE}/src`, `${PACKAGE}/package.json`];
  execFileSync("git", ["archive", "--output", archive, commit, ...paths], { cwd: ROOT });
  execFileSync("tar", ["-xf", archive], { cwd: folder });
  return import(join(folder, PACKAGE, "src/index.ts"));
}
