import { execFile } from "node:child_process";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { account } from "../src/accounts.js";
import { JVM_OPTIONS, java } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const ROOT = join(import.meta.dirname, "../../..");
const GENERATOR = "org.openapitools:openapi-generator-cli:7.27.0";

/** Maven and the compiler write their errors to standard output. */
async function run(cwd: string, program: string, args: string[]): Promise<void> {
  await promisify(execFile)(program, args, { cwd }).catch((error) => {
    throw new Error(`${error.message}\n${error.stdout}`);
  });
}

async function generateClient(folder: string): Promise<void> {
  await run(ROOT, join(ROOT, "scripts/with-toolchain"), [
    ...["mvn", "-B", "-q", "--non-recursive", "dependency:copy", `-Dartifact=${GENERATOR}`],
    ...["-Dmdep.stripVersion", `-DoutputDirectory=${folder}`],
  ]);
  await run(folder, java(), [
    ...JVM_OPTIONS,
    ...["-Dlog.level=off", "-jar", "openapi-generator-cli.jar", "generate"],
    ...["-i", join(ROOT, "docs/openapi.yaml"), "-g", "typescript-fetch", "-o", "kodama"],
    "--global-property=apiDocs=false,modelDocs=false",
  ]);
}

test("a client generated from the OpenAPI description compiles and sends a message", async () => {
  const folder = await mkdtemp(join(tmpdir(), "generated-"));
  const manual = await readFile(join(ROOT, "docs/develop/generated-clients.md"), "utf8");
  expect(manual).toContain(GENERATOR);
  await generateClient(folder);
  await writeFile(join(folder, "example.ts"), /```ts\n(.*?)```/s.exec(manual)?.[1] ?? "");
  await writeFile(join(folder, "package.json"), '{"type": "commonjs"}');
  await run(folder, join(ROOT, "web/node_modules/.bin/tsc"), [
    "--strict",
    "--skipLibCheck",
    "--module",
    "nodenext",
    "example.ts",
  ]);
  const load = createRequire(`${folder}/`);
  const url = sharedServer.url;
  const { api, token } = await account(url, "Ann");
  const { roomId } = await api.createRoom({ roomType: "group", name: "Notes", memberIds: [] });

  const { clientId } = await load("./example.js").sendHello(url, token, roomId);

  const { Configuration, MessagesApi } = load("./kodama/index.js");
  const messages = new MessagesApi(
    new Configuration({ basePath: `${url}/api/v1`, accessToken: token }),
  );
  await expect
    .poll(() => messages.getMessage({ roomId, seq: 1 }))
    .toMatchObject({ clientId, content: "Hello", timestamp: expect.any(Date) });
});
