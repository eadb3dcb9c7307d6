import React from "react";
import { loadAdminTexts, loadLanguage, loadLazyTexts } from "../src/i18n/i18n";
import { loadParser } from "../src/markdown/parse";

// Tests assert on text synchronously. Unlike the setup file, this module runs once per worker.
await Promise.all([loadParser(), loadLazyTexts(), loadAdminTexts()]);
await Promise.all([loadLanguage("en"), loadLanguage("ja")]);

// React's development build captures a stack trace for each element until this counter reaches a limit.
// Only debuggers show those traces, and they take a tenth of the tests' time.
Object.defineProperty(
  Reflect.get(React, "__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE"),
  "recentlyCreatedOwnerStacks",
  { get: () => Number.POSITIVE_INFINITY, set: () => undefined },
);
