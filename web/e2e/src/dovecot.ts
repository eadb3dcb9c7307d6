import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { dovecotPath } from "./executables.js";
import { freePort } from "./ports.js";
import { eventually, onTestFinished } from "./test.js";

const TEMPLATE = new URL(
  "../../../server/src/test/resources/mailbox/dovecot.conf",
  import.meta.url,
);

/** Starts Debian's Dovecot for the current test, with the configuration of the server's tests. */
export async function startDovecot() {
  const folder = await mkdtemp(join(tmpdir(), "kodama-dovecot-"));
  const config = join(folder, "dovecot.conf");
  const port = await freePort([0, 1]);
  // Dovecot stores email as the user `nobody`.
  await mkdir(join(folder, "mail"));
  await chmod(join(folder, "mail"), 0o777);
  await chmod(folder, 0o755);
  await writeFile(
    config,
    (await readFile(TEMPLATE, "utf8"))
      .replaceAll("@FOLDER@", folder)
      .replace("@IMAP_PORT@", String(port))
      .replace("@LMTP_PORT@", String(port + 1)),
  );
  const dovecot = spawn(dovecotPath(), ["-F", "-c", config], { stdio: "ignore" });
  const exited = once(dovecot, "exit");
  onTestFinished(async () => {
    dovecot.kill();
    await exited;
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  await eventually(() => once(connect(port, "127.0.0.1").end(), "connect"));
  const address = "chat@example.test";
  return {
    port,
    address,
    password: "imap-secret",
    deliver: (email: string | Buffer) =>
      void execFileSync("doveadm", ["-c", config, "save", "-u", address], { input: email }),
  };
}
