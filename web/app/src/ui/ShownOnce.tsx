import { LeavePrompt } from "./LeavePrompt";

/**
 * Marks a dialog whose content the server cannot return again. The dialog and the page then ask
 * before they close, and an upgrade does not reload the page. Open the dialog with `showDialog` if
 * its opener can unmount.
 */
export function ShownOnce() {
  return (
    <>
      <span hidden data-shown-once data-prevents-reload />
      <LeavePrompt about="secret" />
    </>
  );
}
