import { afterEach, expect, test, vi } from "vitest";
import { Highlighter } from "./highlighter";
import { tokensOf } from "./tokens";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each(["js", "SQL", "html", "py", "dockerfile"])("keeps the text of %s code", (language) => {
  const code = 'const a = "<b>日本</b> &amp;";\n\tSELECT 1 -- <script>x</script>';
  expect(
    tokensOf(language, code)
      .map(({ text }) => text)
      .join(""),
  ).toBe(code);
});

test("colours keywords", () => {
  expect(tokensOf("java", "return 1;")[0]).toEqual({
    text: "return",
    color: "var(--code-keyword)",
  });
});

test.each([
  ["unknown", 1],
  ["constructor", 1],
  ["__proto__", 1],
  ["json", 4000],
])("leaves %s with %i numbers plain", (language, count) => {
  expect(tokensOf(language, "1,".repeat(count))).toEqual([]);
});

test("terminates a stuck worker once, and skips aborted and oversized blocks", async () => {
  vi.useFakeTimers();
  const calls: string[] = [];
  vi.stubGlobal(
    "Worker",
    class {
      onmessage?: (event: object) => void;
      terminate = () => calls.push("terminate");
      postMessage({ text }: { text: string }) {
        calls.push(text);
        this.onmessage?.({ data: "started" });
        if (text !== "slow") {
          this.onmessage?.({ data: [{ text }] });
        }
      }
    },
  );
  const highlighter = new Highlighter();
  const { signal } = new AbortController();
  const results = ["slow", "slow", "gone", "x".repeat(20_001), "fast"].map((text) =>
    highlighter.highlight("js", text, text === "gone" ? AbortSignal.abort() : signal),
  );
  await vi.runAllTimersAsync();
  expect(await Promise.all(results)).toEqual([[], [], [], [], [{ text: "fast" }]]);
  expect(calls).toEqual(["slow", "terminate", "fast"]);
});

test("a shell block is a script unless it has a prompt", () => {
  const script = '# Set up\nexport A="x"';
  expect(tokensOf("shell", script)).toEqual(tokensOf("bash", script));
  expect(tokensOf("shell", "$ ls\nexport").at(-1)).toEqual({ text: "\nexport", color: undefined });
});
