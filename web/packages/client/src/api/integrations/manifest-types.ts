import type { NewBot } from "../schemas.js";

/** A bot that takes its omitted fields from a Slack app manifest. */
export interface NewManifestBot extends Partial<NewBot> {
  readonly manifest: string;
}
