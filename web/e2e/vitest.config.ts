import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** What starts servers and ends them takes longest, and waits most: it is not begun last. */
const FIRST = /(cluster|delivery|uploads)\.test\.ts$/;
/** What measures time has the machine for itself: it comes last, and `./kodama test` runs it when all else is over. */
const ALONE = "test/speed.test.ts";

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = (file: TestSpecification) => (FIRST.test(file.moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

/** The packages of this repository are taken from their sources, also by programs that lie elsewhere. */
export const SOURCES = {
  resolve: {
    conditions: ["@kodama/source"],
    alias: { "@kodama/client": join(import.meta.dirname, "../packages/client/src/index.ts") },
  },
  ssr: { resolve: { conditions: ["@kodama/source"] } },
};
/**
 * What fails once on a busy machine is run again; the report says so. Files share what they import, as
 * none changes it.
 */
const PATIENCE = {
  testTimeout: 120_000,
  hookTimeout: 120_000,
  retry: 1,
  isolate: false,
  expect: { poll: { timeout: 20_000 } },
};

export default defineConfig({
  ...SOURCES,
  test: {
    globalSetup: ["src/shared-server.ts"],
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        ...SOURCES,
        test: { ...PATIENCE, name: "alone", include: [ALONE], sequence: { groupOrder: 1 } },
      },
      {
        ...SOURCES,
        test: {
          ...PATIENCE,
          name: "pages",
          include: ["test/**/*.test.ts"],
          exclude: [ALONE],
          // Much of the time is waiting: for a cluster, or for somebody to have stopped typing.
          maxWorkers: 2,
          sequence: { groupOrder: 0 },
        },
      },
    ],
  },
});
