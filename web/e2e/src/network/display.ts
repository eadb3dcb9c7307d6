import type { Host } from "./host.js";

/** The host has its own network namespace, so the port of display 0 is always free. */
const PORT = 6000;

/** The environment variables of a program that uses the display. */
export const DISPLAY_VARIABLES = ["DISPLAY=127.0.0.1:0", "GDK_BACKEND=x11"];

/** Starts a virtual X display, which stops with the host. */
export function startDisplay(host: Host): Promise<void> {
  // Only TCP, because the display's socket and lock files would be shared with other runs.
  const command = "Xvfb :0 -screen 0 1280x900x24 -listen tcp -nolisten unix -nolock -noreset";
  return host.serve(PORT, ...command.split(" "));
}
