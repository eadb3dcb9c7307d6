import { onTestFinished } from "../test.js";
import { Host } from "./host.js";

/** Creates a host that can reach only the server, and that lasts for the current test. */
export async function isolatedHost(url: string): Promise<Host> {
  const host = await Host.isolated(url);
  onTestFinished(() => host.close());
  return host;
}
