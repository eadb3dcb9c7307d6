import { loadLanguage } from "../src/i18n/i18n";
import { loadParser } from "../src/markdown/parse";

// Tests assert on text synchronously. Unlike the setup file, this module runs once per worker.
await Promise.all([loadParser(), loadLanguage("en"), loadLanguage("ja")]);
