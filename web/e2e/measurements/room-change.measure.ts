import { NEW_CONTEXT } from "../src/browser.js";
import { type ChangeCost, createReadRooms, instrument } from "../src/room-change.js";
import { sharedServer } from "../src/shared-server.js";
import { test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const WARM_UP = 6;
const SAMPLES = 24;
const WINDOW = { ...NEW_CONTEXT, viewport: { width: 1360, height: 820 } };
/** Another server to compare with, such as an earlier release. It must allow registration. */
const BASELINE_URL = process.env["KODAMA_BASELINE_URL"];

const visit = visitors();

test("cost of a change to a recent room", async () => {
  test.setTimeout(600_000);
  const servers = [];
  for (const baseURL of [sharedServer.url, ...(BASELINE_URL ? [BASELINE_URL] : [])]) {
    const { reader, roomIds } = await createReadRooms(baseURL, 2);
    const page = await visit(reader, `/r/${roomIds[0]}`, { ...WINDOW, baseURL });
    servers.push({ baseURL, roomIds, costs: [] as ChangeCost[], ...(await instrument(page)) });
  }
  // The servers take turns, so that both see the same load.
  for (let change = 1; change <= WARM_UP + SAMPLES; change++) {
    for (const { roomIds, costs, open } of servers) {
      costs.push(await open(roomIds[change % 2] ?? ""));
    }
  }
  // biome-ignore lint/suspicious/noConsole: the table is the result
  console.table(
    servers.map(({ baseURL, costs }) => ({
      server: baseURL,
      "mounted rows": median(costs, "mountedRows"),
      commits: median(costs, "commits"),
      layouts: median(costs, "layouts"),
      "CPU ms": median(costs, "cpuMs").toFixed(1),
    })),
  );
});

function median(costs: readonly ChangeCost[], field: keyof ChangeCost): number {
  const values = costs.slice(WARM_UP).map((cost) => cost[field]);
  return values.sort((a, b) => a - b)[SAMPLES / 2] ?? Number.NaN;
}
