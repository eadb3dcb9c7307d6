// biome-ignore-all lint/correctness/noComponentHookFactories: visitors are named after node types
import { parseAst, Visitor } from "vite";
import { expect, test } from "vitest";
import { SOURCES } from "../../test/sources";

/** Waiting for a result, starting a `useAction`, or calling the API. */
const LOADS = /\.then\(|\bawait |\bvoid (\w+\.)?run\(|\bapi(\.\w+)+\(|\bfetch\(/;

/** The files that may have asynchronous effects, with the reason. */
const EXCEPTIONS = {
  "app/App.tsx": "starts the chat",
  "app/ListConversation.tsx":
    "prefetches the next conversations, which load by themselves if it fails",
  "features/calls/useRingtone.ts": "plays a sound",
  "features/emoji/customEmoji.ts": "refreshes a shared cache, which retries by itself",
  "features/notifications/useUnreadAlerts.ts": "plays a sound",
  "features/rooms/sidebar/MoreRooms.tsx": "asks the room store for a page on scrolling",
  "features/signin/SsoCallbackPage.tsx": "redeems a code that must not be sent twice",
  "features/signin/qr/QrScanner.tsx": "opens the camera",
  "features/voice/VoiceRecorder.tsx": "keeps the screen on",
  "features/voice/useRecorder.ts": "opens the microphone",
  "public/useRuntime.ts": "loads code",
  "requests/useLoad.ts": "is the hook",
  "ui/lazy.ts": "loads code",
};

/** Whether an effect loads data, by itself or through a function of the same file. */
function loadsInEffect(source: string, lang: "ts" | "tsx" = "tsx"): boolean {
  const functions = new Map<string, string>();
  const effects: string[] = [];
  const textOf = ({ start, end }: { start: number; end: number }) => source.slice(start, end);
  new Visitor({
    FunctionDeclaration: (node) => void functions.set(node.id?.name ?? "", textOf(node)),
    VariableDeclarator: ({ id, init }) => void (init && functions.set(textOf(id), textOf(init))),
    CallExpression: ({ callee, arguments: [effect] }) => {
      if (effect && /\buse(Layout)?Effect$/.test(textOf(callee))) {
        effects.push(textOf(effect));
      }
    },
  }).visit(parseAst(source, { lang }));
  return effects.some((effect) => {
    const called = effect.match(/(?<![.\w])\w+(?=\(|$)/g) ?? [];
    return [effect, ...called.map((name) => functions.get(name) ?? "")].some((code) =>
      LOADS.test(code),
    );
  });
}

test.each([
  "useEffect(() => { rooms.list().then(setRooms); }, []);",
  "useEffect(() => void run(reload), []);",
  "const load = useCallback(async () => set(await list()), []); useEffect(load, [load]);",
  "async function load() { set(await list()); } useEffect(() => void load(), []);",
])("recognizes %s", (source) => {
  expect(loadsInEffect(source)).toBe(true);
});

test("components load data with useLoad, not with their own effects", () => {
  const found = SOURCES.filter(
    ({ file, code }) =>
      code.includes("Effect(") && loadsInEffect(code, file.endsWith("x") ? "tsx" : "ts"),
  ).map(({ file }) => file);

  expect(found.sort()).toEqual(Object.keys(EXCEPTIONS).sort());
});
