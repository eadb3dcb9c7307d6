// Starts the support desk with a temporary Kodama server: node examples/support-desk/start.mjs
import { execSync } from "node:child_process";
import { kodama } from "../live/kodama.mjs";

// Only the backend can send this type, so a customer cannot forge a card.
process.env.KODAMA_BACKEND_MESSAGE_TYPES = "desk.appointment";
const { url, key } = await kodama();
Object.assign(process.env, { KODAMA_URL: url, VITE_KODAMA_URL: url, KODAMA_KEY: key });

const run = (command) => execSync(command, { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
try {
  process.chdir(import.meta.dirname);
  const archives = run("npm pack --silent ../../web/packages/client ../../web/packages/react");
  run(`npm install --no-save ${archives.trim().replaceAll("\n", " ")}`);
  run("npx vite build --logLevel error");
  await import("./backend.ts");
} catch (error) {
  console.error(error.message);
  process.kill(process.pid); // also stops the server
}
