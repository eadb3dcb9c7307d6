import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";

/** Runs SQL with `psql` in the database of a test server, and returns the rows as text. */
export async function runSql(dataDirectory: string, sql: string): Promise<string> {
  const read = (file: string) => readFile(join(dataDirectory, "postgres", file), "utf8");
  const port = (await read("data/postmaster.pid")).split("\n")[3];
  const url = `postgresql://kodama@127.0.0.1:${port}/postgres`;
  const { stdout } = await promisify(execFile)(
    "psql",
    ["--no-psqlrc", "--tuples-only", "--command", sql, url],
    {
      env: { ...process.env, PGPASSWORD: (await read("password")).trim() },
    },
  );
  return stdout.trim();
}

/** Makes a user's reminders due. The API accepts only future times. */
export async function makeRemindersDue(dataDirectory: string, userId: string): Promise<void> {
  await runSql(
    dataDirectory,
    `UPDATE saved_messages SET remind_at = now() WHERE user_id = ${BigInt(userId)} AND remind_at IS NOT NULL`,
  );
}
