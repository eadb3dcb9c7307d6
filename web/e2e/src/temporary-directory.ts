import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * Gives the workers a temporary directory for the files that outlive a test: the template data
 * directory and the profiles of the shared browsers. The returned function deletes it.
 */
export default async function setup(): Promise<() => Promise<void>> {
  const directory = await mkdtemp(join(tmpdir(), "kodama-"));
  await chmod(directory, 0o711); // When root starts Nginx, its workers run as another user.
  process.env["TMPDIR"] = directory;
  process.env["TEST_DATA_TEMPLATE"] ||= join(directory, "template");
  return () => rm(directory, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
}
