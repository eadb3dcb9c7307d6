import { loadParser } from "@kodama/chat/markdown";
import { loadLanguage } from "@kodama/ui/i18n";

// Tests assert on text synchronously. Unlike the setup file, this module runs once per worker.
await Promise.all([loadParser(), loadLanguage("en"), loadLanguage("ja")]);
