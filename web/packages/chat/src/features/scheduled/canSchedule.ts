import { host } from "@kodama/ui/browser";

/** Only the web app has the page on which users edit and cancel scheduled messages. */
export function canSchedule(): boolean {
  return !host.isEmbedded;
}
