import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join, parse } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import { BUILD_TARGET } from "../../build/browsers/versions.ts";
import { FROM_SOURCES } from "../../build/sources.ts";

/** Files in `public/` that are part of the app shell. */
const PUBLIC_FILES = ["/", "/boot.js", "/manifest.webmanifest", "/icons/kodama.svg"];

/** The styles and the texts. The worker selects those of its language. */
const PRECACHED_ASSET = /\.css$|\/texts-.*-(initial|lazy)-/;

/**
 * The modules that `src/early.ts` loads (sign-in), plus those that mentions,
 * reading, editing, uploads, recording and settings need offline.
 */
const PRECACHED_CHUNKS = [
  "AuthPage",
  "copy",
  "recovery",
  "TitledRoomPage",
  "richText",
  "InboxPane",
  "ThreadPanel",
  "ThreadConversation",
  "ThreadSummary",
  "Quote",
  "SavedPane",
  "ComposerFiles",
  "QueuedList",
  "SuggestionList",
  "VoiceRecorder",
  "uploadStorage",
  "resumable-upload",
  "SettingsPage",
  "PaletteResults",
  "NotificationSettings",
];

/**
 * Writes `sw.js`: the bundle of `service-worker/` with the list of app shell files and a content-derived
 * version, so that a new build replaces the old cache immediately. Each chunk is listed with its
 * static imports, because not every browser keeps those in its HTTP cache. The worker caches the
 * other chunks later, so that they do not compete with the first page load.
 */
export function shellPrecache(workerPlugins: Plugin[]): Plugin {
  let root = "";
  return {
    name: "kodama-shell-precache",
    apply: "build",
    configResolved(config) {
      root = config.root;
    },
    async generateBundle(_options, bundle) {
      const names = Object.values(bundle).flatMap(moduleNames);
      const missing = PRECACHED_CHUNKS.filter((name) => !names.includes(name));
      if (missing.length > 0) {
        this.error(`No module is named ${missing.join(", ")}. Update PRECACHED_CHUNKS.`);
      }
      const shell = new Set(PUBLIC_FILES);
      const digest = createHash("sha256");
      const addWithImports = (fileName: string): void => {
        const file = bundle[fileName];
        if (file?.type === "chunk" && !shell.has(`/${fileName}`)) {
          shell.add(`/${fileName}`);
          file.imports.forEach(addWithImports);
        }
      };
      for (const file of Object.values(bundle)) {
        digest.update(file.fileName);
        const isNeeded = moduleNames(file).some((name) => PRECACHED_CHUNKS.includes(name));
        if (file.type === "chunk" && (file.isEntry || isNeeded)) {
          addWithImports(file.fileName);
        } else if (file.type === "asset" && PRECACHED_ASSET.test(file.fileName)) {
          shell.add(`/${file.fileName}`);
        }
      }
      const rest = Object.keys(bundle)
        .map((name) => `/${name}`)
        .filter((path) => path.endsWith(".js") && !shell.has(path));
      const source = await bundleWorker(root, workerPlugins);
      digest.update(source);
      for (const name of PUBLIC_FILES.slice(1)) {
        digest.update(readFileSync(join(root, "public", name)));
      }
      const precache = {
        version: digest.digest("hex").slice(0, 16),
        shell: [...shell].sort(),
        rest: rest.sort(),
      };
      this.emitFile({
        type: "asset",
        fileName: "sw.js",
        source: `const PRECACHE=${JSON.stringify(precache)};\n${source}`,
      });
    },
  };
}

/** Includes the chunk's own name, because a chunk that only re-exports a module does not contain it. */
function moduleNames(file: Rolldown.OutputChunk | Rolldown.OutputAsset): string[] {
  return file.type === "chunk" ? [file.name, ...file.moduleIds.map((id) => parse(id).name)] : [];
}

/** Bundles the worker as one classic script, because not every browser supports module workers. */
async function bundleWorker(root: string, plugins: Plugin[]): Promise<string> {
  const [{ output }] = (await build({
    root,
    configFile: false,
    logLevel: "warn",
    plugins,
    resolve: FROM_SOURCES,
    build: {
      write: false,
      target: BUILD_TARGET,
      lib: { entry: "service-worker/index.ts", formats: ["iife"], name: "worker" },
    },
  })) as [Rolldown.RolldownOutput];
  return output[0].code;
}
