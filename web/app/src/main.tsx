import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { App } from "./app/App";
import { CrashScreen } from "./app/CrashScreen";
import { BASE } from "./browser/base";
import { followPreferences } from "./browser/preferences";
import { keepShared } from "./browser/shareTarget";
import { forgetLastVisit } from "./chat/store/snapshot";
import { session } from "./early";
import { followNotifications } from "./features/notifications/push";
import { followLanguage, LanguageProvider, learn, useLanguage } from "./i18n/i18n";
import { copyAsTyped } from "./markdown/copy";
import { followTheme } from "./theme/theme";
import { recallHues } from "./ui/userColor";
import "./styles.css";

const root = document.getElementById("root");
if (root === null) {
  throw new Error("the page has no #root");
}

keepShared();
followTheme();
followLanguage();
followPreferences();
followNotifications();
copyAsTyped();
recallHues();

const forgetWhoLeft = () => {
  if (session.state.get().status === "signed_out") {
    forgetLastVisit();
  }
};
session.state.subscribe(forgetWhoLeft);
forgetWhoLeft();

const page = createRoot(root);
void learn(useLanguage.getState().language).then(() =>
  page.render(
    <StrictMode>
      <LanguageProvider>
        <CrashScreen>
          <App session={session} />
        </CrashScreen>
      </LanguageProvider>
    </StrictMode>,
  ),
);

if (import.meta.env.PROD && "serviceWorker" in navigator) {
  addEventListener("load", () => {
    // Without it the app works all the same, only not without a network.
    navigator.serviceWorker.register(`${BASE}/sw.js`).catch(() => undefined);
  });
}
