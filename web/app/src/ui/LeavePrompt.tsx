import { Button, Dialog, DialogActions } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLayoutEffect, useState } from "react";
import { guardPage } from "../browser/history";

const TEXTS = {
  changes: { title: "config.leave", stay: "dialog.keep", leave: "dialog.discard" },
  secret: { title: "dialog.secret", stay: "dialog.secret.keep", leave: "dialog.secret.close" },
} as const;

/** While mounted, asks before the user leaves the page, reloads it or closes the tab. */
export function LeavePrompt({ about = "changes" }: { readonly about?: keyof typeof TEXTS }) {
  const t = useT();
  const [asked, setAsked] = useState<{ readonly leave: () => void }>();
  useLayoutEffect(() => {
    const warn = (event: Event) => {
      event.preventDefault();
      event.returnValue = true; // for older versions of Chrome
    };
    const unguard = guardPage((leave) => setAsked({ leave }));
    addEventListener("beforeunload", warn);
    return () => {
      unguard();
      removeEventListener("beforeunload", warn);
    };
  }, []);
  const stay = () => setAsked(undefined);
  return (
    asked && (
      <Dialog open onClose={stay} title={t(TEXTS[about].title)}>
        <DialogActions>
          <Button data-autofocus onClick={stay}>
            {t(TEXTS[about].stay)}
          </Button>
          <Button kind="danger" onClick={asked.leave}>
            {t(TEXTS[about].leave)}
          </Button>
        </DialogActions>
      </Dialog>
    )
  );
}
