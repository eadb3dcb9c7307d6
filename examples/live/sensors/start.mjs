// MQTT sensors with a live chart, and a message when one is too hot.
//   node examples/live/sensors/start.mjs    requires Mosquitto, Maven 3.10 and JDK 25
import { existsSync } from "node:fs";
import { freePort, kodama, run, serve } from "../kodama.mjs";

const chat = await kodama();
const owner = await chat.person("boiler-house");
const room = await chat.room("Boiler house", owner);
serve(new URL("./", import.meta.url), chat, { room, owner });

const port = await freePort();
const mosquitto = existsSync("/usr/sbin/mosquitto") ? "/usr/sbin/mosquitto" : "mosquitto";
run(mosquitto, ["-p", `${port}`], { stdio: "ignore" });

// The bridge is the part to copy. It also simulates three sensors for the demo.
const pom = new URL("pom.xml", import.meta.url).pathname;
const env = { ...process.env, MQTT: `tcp://127.0.0.1:${port}`, KODAMA_URL: chat.url, KODAMA_KEY: chat.key, ROOM: room, OWNER: owner };
run("mvn", ["-q", "-f", pom, "compile", "exec:java"], { env });
