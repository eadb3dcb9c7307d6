import { DraftRequestDialog } from "./DraftRequestDialog";
import { PollDialog } from "./PollDialog";
import { SendLaterDialog } from "./SendLaterDialog";
import type { DraftDialog, DraftDialogProps } from "./types";

/** The dialogs of the composer's menu, which load as one chunk. */
export default function ComposerDialog({
  kind,
  ...props
}: DraftDialogProps & { readonly kind: DraftDialog }) {
  switch (kind) {
    case "poll": {
      const { request: _, ...options } = props.options; // A poll cannot be a task.
      return <PollDialog {...props} options={options} />;
    }
    case "schedule":
      return <SendLaterDialog {...props} />;
    case "task":
    case "approval":
      return <DraftRequestDialog kind={kind} {...props} />;
  }
}
