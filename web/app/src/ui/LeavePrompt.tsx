import { Button, Dialog, DialogActions } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useLayoutEffect, useState } from "react";
import { guardPage } from "../browser/history";

/** While mounted, asks before the user leaves the page, reloads it or closes the tab. */
export function LeavePrompt() {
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
      <Dialog open onClose={stay} title={t("config.leave")}>
        <DialogActions>
          <Button data-autofocus onClick={stay}>
            {t("dialog.keep")}
          </Button>
          <Button kind="danger" onClick={asked.leave}>
            {t("dialog.discard")}
          </Button>
        </DialogActions>
      </Dialog>
    )
  );
}
