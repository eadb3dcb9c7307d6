import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { slapdPath } from "./executables.js";
import { eventually } from "./test.js";

export const BASE_DN = "dc=example,dc=com";

/** Starts Debian's OpenLDAP with these LDIF entries. Returns the function that stops it. */
export async function startOpenLdap(
  port: number,
  entries: readonly string[],
): Promise<() => Promise<void>> {
  const folder = await mkdtemp(join(tmpdir(), "kodama-slapd-"));
  const config = join(folder, "slapd.conf");
  await writeFile(
    config,
    [
      ...["core", "cosine", "inetorgperson"].map(
        (name) => `include /etc/ldap/schema/${name}.schema`,
      ),
      "modulepath /usr/lib/ldap",
      "moduleload back_mdb",
      "database mdb",
      `suffix ${BASE_DN}`,
      `directory ${folder}\n`,
    ].join("\n"),
  );
  const input = [`dn: ${BASE_DN}\nobjectClass: domain`, ...entries, ""].join("\n\n");
  execFileSync(slapdPath(), ["-T", "add", "-f", config], { input, stdio: "pipe" });
  const slapd = spawn(slapdPath(), ["-d", "0", "-f", config, "-h", `ldap://127.0.0.1:${port}`], {
    stdio: "ignore",
  });
  const exited = once(slapd, "exit");
  const stop = async () => {
    slapd.kill();
    await exited;
    await rm(folder, { recursive: true, force: true });
  };
  try {
    await eventually(() => once(connect(port, "127.0.0.1").end(), "connect"));
  } catch (error) {
    await stop();
    throw error;
  }
  return stop;
}
