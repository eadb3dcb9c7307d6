import { accessSync, constants, statSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { test } from "@playwright/test";

const PATH = (process.env["PATH"] ?? "").split(delimiter).filter(Boolean);
const MACOS_BROWSERS = ["/Applications", join(homedir(), "Applications")].flatMap((folder) =>
  ["Chromium", "Google Chrome"].map((name) => `${folder}/${name}.app/Contents/MacOS/${name}`),
);

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

function find(name: string, folders = PATH): string | undefined {
  return folders.map((folder) => resolve(folder, name)).find(isExecutable);
}

/** Returns `$CHROMIUM`, or else the first Chromium on `PATH` or among the macOS applications. */
export function chromiumPath(): string {
  const configured = process.env["CHROMIUM"];
  if (configured) {
    return configured.includes("/") ? configured : (find(configured) ?? configured);
  }
  const onPath = ["chromium", "chromium-browser", "google-chrome"].map((name) => find(name));
  const found = onPath.find(Boolean) ?? MACOS_BROWSERS.find(isExecutable);
  if (found === undefined) {
    throw new Error("Chromium was not found. Install it, or set CHROMIUM to its executable.");
  }
  return found;
}

/** Returns the headless shell that is installed next to Chromium, if any. It needs less CPU. */
export function headlessShellPath(): string | undefined {
  return [`${chromiumPath()}-headless-shell`].find(isExecutable);
}

/** Debian installs Nginx in `/usr/sbin`, which is not on an ordinary user's `PATH`. */
export function nginxPath(): string {
  return find("nginx", [...PATH, "/usr/sbin"]) ?? "nginx";
}

export function slapdPath(): string {
  return find("slapd", [...PATH, "/usr/sbin"]) ?? "slapd";
}

export function dovecotPath(): string {
  return find("dovecot", [...PATH, "/usr/sbin"]) ?? "dovecot";
}

type Program =
  | "caddy"
  | "coturn"
  | "desktop"
  | "dovecot"
  | "fcitx"
  | "firefox"
  | "libreoffice"
  | "mosquitto"
  | "namespaces"
  | "nginx"
  | "postgresql"
  | "rabbitmq"
  | "redis"
  | "slapd"
  | "webkit";

/** Returns those of the programs that `MISSING_PROGRAMS`, a space-separated list, names. */
export function missingPrograms(...programs: Program[]): Program[] {
  const listed = (process.env["MISSING_PROGRAMS"] ?? "").split(/\s+/);
  return programs.filter((program) => listed.includes(program));
}

/** Skips the current test or group if one of the programs is missing. */
export function skipIfMissing(...programs: Program[]): void {
  const missing = missingPrograms(...programs);
  test.skip(missing.length > 0, `not installed: ${missing.join(", ")}`);
}
