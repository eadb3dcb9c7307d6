import { account } from "./accounts.js";
import { KodamaServer } from "./server.js";

interface SharedServer {
  readonly url: string;
  /** The username of its administrator. */
  readonly admin: string;
  readonly dataDirectory: string;
}

const VARIABLE = "TEST_SHARED_SERVER";

/** The server of all tests that do not stop it. Its fields are empty while tests are only listed. */
export const sharedServer: SharedServer = { url: "", admin: "", dataDirectory: "" };
Object.assign(sharedServer, JSON.parse(process.env[VARIABLE] ?? "{}"));

/** Starts the shared server before the first test. The returned function stops it after the last. */
export default async function setup() {
  // Allow a local push service, and shorten the notification delays.
  const server = await KodamaServer.start(
    "--outbound.allowed-networks=127.0.0.0/8",
    "--push.wait=1s",
    "--push.pause=1s",
  );
  const { url, dataDirectory } = server;
  // The first user becomes the administrator.
  const admin = (await account(url, "Ada")).username;
  process.env[VARIABLE] = JSON.stringify(
    Object.assign(sharedServer, { url, admin, dataDirectory }),
  );
  return () => server.close();
}
