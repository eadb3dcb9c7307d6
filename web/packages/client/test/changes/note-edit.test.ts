import { beforeEach, expect, it } from "vitest";
import {
  type ClientOptions,
  MemoryOutboxStore,
  type Message,
  type StoredChange,
} from "../../src/index.js";
import { atEnd, startServer, TestClient, until } from "../fake/harness.js";
import type { FakeServer } from "../fake/server.js";

let server: FakeServer;
/** The note's versions, newest first. */
let versions: { rev: number; content: string }[];
/** Decides the fault of each edit. */
let onEdit: () => "lost" | number | undefined;

const stored = () => server.messages("r1")[0]?.content;
const recordVersion = () =>
  versions.unshift({ rev: server.messages("r1")[0]?.rev ?? 0, content: stored() ?? "" });

function editAsBob(content: string): void {
  server.rooms.get("r1")?.edit(1, content);
  recordVersion();
}

beforeEach(async () => {
  server = await startServer();
  server.room("r1", "ann", "bob");
  server.append("r1", "ann", crypto.randomUUID(), "- [ ] a\n- [ ] b");
  Object.assign(server.messages("r1")[0] ?? {}, { note: {} });
  versions = [];
  recordVersion();
  onEdit = () => undefined;
  server.faults.http = (method, path) =>
    path.includes("/versions")
      ? { status: 200, type: "application/json", body: JSON.stringify({ versions }) }
      : method === "PATCH"
        ? onEdit()
        : undefined;
});

async function open(options: Partial<ClientOptions> = {}) {
  server.faults.refuseUpgrade = () => false;
  const ann = await new TestClient(server, "ann", options).online();
  const timeline = ann.client.timeline("r1");
  atEnd(() => timeline.close());
  await until(() => expect(timeline.get().status).toBe("ready"));
  const { changes } = ann.client;
  const conflicts: Message[] = [];
  ann.client.on("noteConflict", (note) => conflicts.push(note));
  const shown = () => timeline.get().messages[0] as Message;
  return {
    ann,
    changes,
    conflicts,
    shown,
    append: (line: string) => changes.edit(shown(), `${shown().content}\n${line}`),
    drained: () => until(() => expect(changes.pending.get()).toEqual([])),
  };
}

async function disconnect(user: TestClient): Promise<void> {
  server.faults.refuseUpgrade = () => true;
  server.closeAll(1012);
  await until(() => expect(user.status).toBe("waiting"));
}

it("should merge offline edits after a reload", async () => {
  const options = {
    outbox: new MemoryOutboxStore(),
    changes: new MemoryOutboxStore<StoredChange>(),
    deviceId: "d1",
  };
  const { ann, changes, shown, append } = await open(options);
  await disconnect(ann);
  changes.edit(shown(), "- [x] a\n- [ ] b");
  append("ann");
  expect(changes.pending.get()).toHaveLength(1);
  await ann.client.kept();
  await until(async () => expect(await options.changes.load("d1")).toHaveLength(1));
  ann.client.close();
  editAsBob("- [ ] a\n- [x] b\nbob");

  await open(options);
  await until(() => expect(stored()).toBe("- [x] a\n- [x] b\nbob\nann"));
});

it("should keep both versions of a line, and report that once", async () => {
  const { changes, conflicts, shown, drained } = await open();
  const seen = shown();
  editAsBob("- [ ] a\n- [ ] b at ten");
  changes.edit(seen, "- [ ] a\n- [ ] b at nine");
  await drained();

  expect(stored()).toBe("- [ ] a\n- [ ] b at ten\n- [ ] b at nine");
  expect(conflicts.map(({ content }) => content)).toEqual([stored()]);
});

it("should merge into the note in the conflict response, without fetching it", async () => {
  const { changes, shown, drained } = await open();
  const seen = shown();
  editAsBob("- [ ] a\n- [x] b");
  const methods: string[] = [];
  server.faults.http = (method, path) => {
    methods.push(...(path.includes("/messages/1") ? [method] : []));
    return undefined;
  };
  changes.edit(seen, "- [x] a\n- [ ] b");
  await drained();

  expect([methods, stored()]).toEqual([["PATCH", "PATCH"], "- [x] a\n- [x] b"]);
});

it("should keep the changes of others in edits that wait behind a merged one", async () => {
  const { changes, conflicts, shown, append, drained } = await open();
  const seen = shown();
  editAsBob("bob\n- [ ] a\n- [ ] b");
  append("one");
  append("two");
  changes.edit(seen, "- [x] a\n- [ ] b");
  expect(shown().content).toContain("- [x] a\n- [ ] b\none\ntwo");
  await drained();

  expect(stored()).toBe("bob\n- [x] a\n- [ ] b\none\ntwo");
  expect(conflicts).toEqual([]);
});

it("should not repeat an edit whose response was lost and whose line has changed since", async () => {
  const { append, drained } = await open();
  let attempts = 0;
  onEdit = () => {
    if (++attempts === 2) {
      recordVersion();
      editAsBob("- [ ] a\n- [ ] b\n- [x] c");
    }
    return attempts === 1 ? "lost" : undefined;
  };
  append("- [ ] c");
  await drained();

  expect([attempts, stored()]).toEqual([2, "- [ ] a\n- [ ] b\n- [x] c"]);
});

it("should keep the text of a rejected edit when the user edits again", async () => {
  const { changes, shown, append } = await open();
  onEdit = () => 413;
  append("much text");
  await until(() => expect(changes.pending.get()[0]?.state).toBe("refused"));
  onEdit = () => undefined;
  changes.edit(shown(), "- [x] a\n- [ ] b");

  await until(() => expect(stored()).toBe("- [x] a\n- [ ] b"));
  expect(changes.pending.get()[0]?.deed).toMatchObject({ content: "- [ ] a\n- [ ] b\nmuch text" });
});
