import { PollDialog } from "./PollDialog";
import { SendLaterDialog } from "./SendLaterDialog";
import type { DraftDialogProps } from "./types";

/** The dialogs of the composer's menu, which load as one chunk. */
export default function ComposerDialog({
  kind,
  ...props
}: DraftDialogProps & { readonly kind: "poll" | "schedule" }) {
  return kind === "poll" ? <PollDialog {...props} /> : <SendLaterDialog {...props} />;
}
