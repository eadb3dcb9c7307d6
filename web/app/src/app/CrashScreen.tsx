import { Button, Empty } from "@kodama/ui";
import { currentTranslator } from "@kodama/ui/i18n";
import { Component, type ReactNode } from "react";
import { purgeOfflineCopy } from "../browser/offlineLease";

/** An error boundary that shows a reload prompt instead of a blank page. */
export class CrashScreen extends Component<
  { readonly children: ReactNode },
  { readonly crashed: boolean }
> {
  override state = { crashed: false };

  static getDerivedStateFromError() {
    return { crashed: true };
  }

  override componentDidCatch() {
    purgeOfflineCopy(); // A corrupt copy would crash the app again after the reload.
  }

  override render() {
    if (!this.state.crashed) {
      return this.props.children;
    }
    const t = currentTranslator();
    return (
      <main className="flex h-full items-center justify-center">
        <Empty title={t("app.crashed")} hint={t("app.crashed.detail")}>
          <Button kind="primary" onClick={() => location.reload()}>
            {t("app.reload")}
          </Button>
        </Empty>
      </main>
    );
  }
}
