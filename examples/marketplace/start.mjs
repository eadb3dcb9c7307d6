// A marketplace inbox in React, with a temporary Kodama server.
//   node examples/marketplace/start.mjs        then open the address as the buyer and as a seller
import { execSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { kodama } from "../live/kodama.mjs";

process.env.PORT ??= "3100";
// The server's settings for this backend.
Object.assign(process.env, {
  KODAMA_BACKEND_CHECK_URL: `http://127.0.0.1:${process.env.PORT}/chat-check`,
  KODAMA_BACKEND_SECRET: process.env.KODAMA_BACKEND_SECRET ?? `whsec_${randomBytes(24).toString("base64")}`,
  KODAMA_BACKEND_MESSAGE_TYPES: "shop.offer",
  KODAMA_OUTBOUND_ALLOWED_NETWORKS: "127.0.0.1/32",
});
// Starting the server also builds @kodama/react.
const { url, key } = await kodama();
Object.assign(process.env, { KODAMA_URL: url, KODAMA_KEY: key });

try {
  const cwd = new URL(".", import.meta.url);
  rmSync(new URL("node_modules/@kodama", cwd), { recursive: true, force: true }); // npm would keep an older copy
  execSync("npm install && npx vite build --logLevel error", { cwd, stdio: "inherit" });
  await import("./backend.mjs");
} catch (error) {
  console.error(error.message);
  process.kill(process.pid); // also stops the server
}
