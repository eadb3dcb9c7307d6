import { afterEach } from "vitest";
import { closeContexts } from "./chromium.js";

// A page that stays open keeps rendering and reconnecting during later tests.
afterEach(closeContexts);
