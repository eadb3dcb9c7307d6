import { afterEach } from "vitest";
import { releaseContexts } from "./contexts.js";

// A page that stays open keeps rendering and reconnecting during later tests.
afterEach(releaseContexts);
