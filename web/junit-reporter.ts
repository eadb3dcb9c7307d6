import type { RunnerTask } from "vitest";
import { JUnitReporter, type TestModule, type Vitest } from "vitest/node";

/**
 * Writes JUnit XML without the tests that `--tagsFilter` excludes. Vitest reports those as skipped,
 * which would hide the tests that were skipped because a program is missing.
 *
 * Each filter must have the form `tag` or `!tag`.
 */
export class TierJUnitReporter extends JUnitReporter {
  #filters: readonly string[] = [];

  override onInit(vitest: Vitest): Promise<void> {
    this.#filters = vitest.config.tagsFilter ?? [];
    return super.onInit(vitest);
  }

  override onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    const selected = modules.flatMap((module) => {
      const [task] = this.#select((module as TestModule & { task: RunnerTask }).task);
      return task ? [Object.create(module, { task: { value: task } })] : [];
    });
    return super.onTestRunEnd(selected);
  }

  #select(task: RunnerTask): RunnerTask[] {
    if (task.type === "test") {
      const tags = task.tags ?? [];
      const matches = (filter: string) =>
        filter.startsWith("!") ? !tags.includes(filter.slice(1)) : tags.includes(filter);
      return this.#filters.every(matches) ? [task] : [];
    }
    const tasks = task.tasks.flatMap((child) => this.#select(child));
    return tasks.length > 0 || task.result?.state === "fail" ? [{ ...task, tasks }] : [];
  }
}
