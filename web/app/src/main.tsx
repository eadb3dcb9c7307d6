import { purgeSavedDrafts } from "@kodama/chat/drafts";
import { loadMenus } from "@kodama/ui";
import { NavigationContext, syncPreferences, writeStorage } from "@kodama/ui/browser";
import { LanguageProvider, loadLanguage, syncLanguage, useLanguage } from "@kodama/ui/i18n";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { App } from "./app/App";
import { CrashScreen } from "./app/CrashScreen";
import { BASE } from "./browser/base";
import { leaseOf, purgeOfflineCopy } from "./browser/offlineLease";
import { BROWSER_NAVIGATION } from "./browser/router";
import { storeSharedText } from "./browser/shareTarget";
import { session } from "./early";
import { handleNotificationClicks } from "./features/notifications/push";
import { syncTheme } from "./theme/theme";
import "./styles.css";

const root = document.getElementById("root");
if (root === null) {
  throw new Error("the page has no #root");
}

storeSharedText();
syncTheme();
syncLanguage();
syncPreferences();
handleNotificationClicks();
void loadMenus();

writeStorage("kodama.lastVisit", null); // Up to 0.3.0, this held rooms and messages.
const purgeOtherUsersData = () => {
  if (session.state.get().status !== "restoring") {
    purgeSavedDrafts(session.user?.userId);
    if (!leaseOf(session.user?.userId ?? "")) {
      purgeOfflineCopy();
    }
  }
};
session.state.subscribe(purgeOtherUsersData);
purgeOtherUsersData();

const page = createRoot(root);
void loadLanguage(useLanguage.getState().language).then(() =>
  page.render(
    <StrictMode>
      <LanguageProvider>
        <CrashScreen>
          <NavigationContext value={BROWSER_NAVIGATION}>
            <App session={session} />
          </NavigationContext>
        </CrashScreen>
      </LanguageProvider>
    </StrictMode>,
  ),
);

if (import.meta.env.PROD && "serviceWorker" in navigator) {
  // The app works without the service worker, except offline. It caches only this language.
  const register = () =>
    navigator.serviceWorker
      .register(`${BASE}/sw.js?${useLanguage.getState().language}`)
      .catch(() => undefined);
  addEventListener("load", register);
  useLanguage.subscribe(register);
}
