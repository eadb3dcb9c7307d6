// A collaborative document with Yjs. Run: npm start --prefix examples/live/document
import { build } from "esbuild";
import { kodama, serve } from "../kodama.mjs";

const folder = new URL("./", import.meta.url);
const built = new URL("built/", folder);
const chat = await kodama();
const owner = await chat.person("author");
const room = await chat.room("Document", owner);

await build({
  entryPoints: [new URL("page.js", folder).pathname],
  bundle: true,
  format: "esm",
  external: ["KODAMA/*"], // the server provides the browser client
  outfile: new URL("page.js", built).pathname,
});
serve(folder, chat, { room, owner });
