import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { directImports } from "./build/entries.ts";
import { TEST_FROM_SOURCES } from "./build/sources.ts";
import { texts } from "./build/texts/plugin.ts";
import { TierJUnitReporter } from "./junit-reporter.ts";

const TESTS = "{src,test}/**/*.test.{ts,tsx}";
/** App tests that create a whole chat, which leaves listeners on the window. */
const NEEDS_OWN_WINDOW = ["src/chat/chat.test.ts", "src/chat/requests.test.ts"];

/** JUnit class names are paths within a workspace. */
const WORKSPACE = /^(app|e2e|packages\/\w+)\//;

/** Orders files by name. The default order depends on the previous run. */
class FixedOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const key = ({ project, moduleId }: TestSpecification) => `${project.name} ${moduleId}`;
    return files.toSorted((a, b) => (key(a) < key(b) ? -1 : 1));
  }
}

/** The timeouts only end tests that hang. Files share a worker and its imported modules. */
const COMMON = {
  testTimeout: 120_000,
  hookTimeout: 120_000,
  isolate: false,
  tags: [
    { name: "journey", description: "A test of the default tier that needs a server." },
    { name: "long", description: "A speed budget or a long simulation. Needs an idle machine." },
  ],
};

function app(name: string, files: { include: string[]; exclude?: string[]; isolate?: boolean }) {
  return {
    extends: "./app/vite.config.ts",
    root: `${import.meta.dirname}/app`,
    test: {
      ...COMMON,
      name,
      pool: "threads",
      environment: "jsdom",
      setupFiles: ["../testing/setup.ts"],
      restoreMocks: true,
      ...files,
    },
  };
}

export default defineConfig({
  test: {
    maxWorkers: 1,
    sequence: { sequencer: FixedOrder },
    tags: COMMON.tags,
    reporters: [
      "default",
      new TierJUnitReporter({
        classnameTemplate: ({ filename }) => filename.replace(WORKSPACE, ""),
      }),
    ],
    outputFile: { junit: "target/surefire-reports/TEST-web-file.xml" },
    projects: [
      {
        root: `${import.meta.dirname}/packages/client`,
        test: {
          ...COMMON,
          name: "client",
          pool: "threads",
          include: ["test/**/*.test.ts"],
          setupFiles: ["test/fake/setup.ts"],
        },
      },
      { test: { ...COMMON, name: "grafana", pool: "threads", include: ["grafana/*.test.ts"] } },
      { test: { ...COMMON, name: "openapi", pool: "threads", include: ["openapi/*.test.ts"] } },
      app("app", {
        include: [TESTS, `../packages/{ui,chat,react}/${TESTS}`],
        exclude: NEEDS_OWN_WINDOW,
      }),
      app("app-isolated", { include: NEEDS_OWN_WINDOW, isolate: true }),
      {
        ...TEST_FROM_SOURCES,
        plugins: [directImports(), texts()],
        root: `${import.meta.dirname}/e2e`,
        test: {
          ...COMMON,
          name: "model",
          include: ["test/model.test.ts"],
          globalSetup: ["src/shared-server.ts", "src/temporary-directory.ts"],
          testTimeout: 300_000,
          hookTimeout: 300_000,
          expect: { poll: { timeout: 60_000 } },
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
