import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { DashboardFile } from "./schema.ts";

const DEPLOY = join(import.meta.dirname, "../../deploy");
const DASHBOARDS = join(DEPLOY, "grafana/dashboards");
const names = readdirSync(DASHBOARDS);
const read = (name: string) => readFileSync(join(DASHBOARDS, name), "utf8");

/** Grafana's packages define the schemas as types, so the compiler validates the named JSON texts. */
function validate(dashboards: [name: string, json: string][]) {
  const cwd = mkdtempSync(join(tmpdir(), "kodama-dashboards-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const schema = JSON.stringify(join(import.meta.dirname, "schema.ts"));
  for (const [name, json] of dashboards) {
    writeFileSync(
      join(cwd, `${name}.ts`),
      `export const file: import(${schema}).DashboardFile = ${json}`,
    );
  }
  const config = {
    extends: join(import.meta.dirname, "../tsconfig.base.json"),
    compilerOptions: { noEmit: true, allowImportingTsExtensions: true, lib: ["ES2023"] },
  };
  writeFileSync(join(cwd, "tsconfig.json"), JSON.stringify(config));
  const tsc = join(import.meta.dirname, "../node_modules/.bin/tsc");
  return spawnSync(tsc, ["--pretty", "false"], { cwd, encoding: "utf8" });
}

test("the dashboards match Grafana's schemas", () => {
  expect(validate(names.map((name) => [name, read(name)]))).toMatchObject({
    status: 0,
    stdout: "",
  });
});

test("a wrong field or value is rejected at every level", () => {
  const words = [
    "graphTooltip", // dashboard
    "label", // variable
    "gridPos", // panel
    "timeseries", // panel type
    "sortDesc", // panel option
    "table", // value of a panel option
    "min", // field configuration
    "bytes", // unit
    "axisSoftMax", // field configuration of the panel type
    "custom.axisPlacement", // override
    "legendFormat", // query
  ];

  const { stdout } = validate(
    words.map((word) => [word, read("jobs.json").replace(`"${word}"`, `"${word}Typo"`)]),
  );

  for (const word of words) expect(stdout).toContain(`${word}Typo`);
});

test("the schema has the minor version of Grafana in the Compose file", () => {
  const manifest = JSON.parse(readFileSync(join(import.meta.dirname, "../package.json"), "utf8"));
  const minor = manifest.devDependencies["@grafana/schema"].replace(/\d+$/, "");

  expect(readFileSync(join(DEPLOY, "compose/compose.yaml"), "utf8")).toContain(
    `image: grafana/grafana:${minor}`,
  );
});

test.each(names)("every query of %s uses the data source variable", (name) => {
  const { templating, panels }: DashboardFile = JSON.parse(read(name));
  const variable = templating?.list?.find(({ type }) => type === "datasource");

  expect(variable).toMatchObject({ name: "datasource", query: "prometheus" });
  for (const panel of panels) {
    expect(panel.datasource).toEqual({ type: "prometheus", uid: `\${${variable?.name}}` });
    expect(panel.targets.filter((target) => target.datasource)).toEqual([]);
  }
});
