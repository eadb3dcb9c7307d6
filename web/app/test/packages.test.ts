import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withDirectImports } from "../../build/entries.ts";

const WEB = join(import.meta.dirname, "../..");
const PACKAGES = readdirSync(join(WEB, "packages")).map((name) => `packages/${name}`);
const WORKSPACES = [...PACKAGES, "app", "embed", "e2e"];

const read = (...path: string[]) => readFileSync(join(WEB, ...path), "utf8");
const manifest = (workspace: string) => JSON.parse(read(workspace, "package.json"));

test.each(["packages/ui", "packages/chat"])("%s lists each export by name", (workspace) => {
  const files = Object.values<string>(manifest(workspace).exports);
  expect(files.filter((file) => file.includes("*"))).toEqual([]);

  // `directImports` understands only these statements.
  const others = files
    .filter((file) => file.endsWith("/index.ts"))
    .map((file) =>
      read(workspace, file).replace(/^export (type )?\{[^}]+\} from "\.[^"]+";$/gm, ""),
    );
  expect(others.join("").trim()).toBe("");
});

test("@kodama/react depends only on the Radix versions of the private packages", () => {
  const { dependencies } = manifest("packages/react");
  const needed = Object.entries({
    ...manifest("packages/ui").dependencies,
    ...manifest("packages/chat").dependencies,
  }).filter(([name]) => name.startsWith("@radix-ui/"));

  expect(dependencies).toEqual(Object.fromEntries(needed));
});

test("an import from an entry loads only the modules that define its names", () => {
  const code = 'import {\n  type Key,\n  useT as useTexts,\n} from "@kodama/ui/i18n";\n';
  const module = join(WEB, "packages/ui/src/i18n/i18n");

  expect(withDirectImports(code)).toBe(`import { useT as useTexts } from "${module}";\n\n\n\n`);
});

test("the build rejects a name or a module that a package does not export", () => {
  expect(() => withDirectImports('import { loadTexts } from "@kodama/ui/i18n";')).toThrow(
    "does not export loadTexts",
  );
  expect(() => withDirectImports('import { once } from "@kodama/ui/i18n/once";')).toThrow(
    "is not among the exports",
  );
});

// `npm run --workspaces` would continue after a failure.
test("the build runs every workspace's build, and stops at the first failure", () => {
  const builds = WORKSPACES.map(manifest)
    .filter(({ scripts }) => scripts.build)
    .map(({ name }) => `npm run build -w ${name}`);

  expect(manifest(".").scripts.build.split(" && ")).toEqual(builds);
});

test("the container image installs every workspace", () => {
  const dockerfile = read("../deploy/image/Dockerfile");
  expect(WORKSPACES.filter((path) => !dockerfile.includes(`web/${path}/package.json`))).toEqual([]);
});
