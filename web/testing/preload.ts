import { loadParser } from "@kodama/chat/markdown";
import { loadMenus, loadPopovers } from "@kodama/ui";
import { loadLanguage } from "@kodama/ui/i18n";

// Tests assert on text synchronously. Unlike the setup file, this module runs once per worker.
await Promise.all([
  loadParser(),
  loadMenus(),
  loadPopovers(),
  loadLanguage("en"),
  loadLanguage("ja"),
]);
