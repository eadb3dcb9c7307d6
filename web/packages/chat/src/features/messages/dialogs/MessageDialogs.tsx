import { lazyComponent } from "@kodama/ui";
import { type ComponentType, Suspense, useContext, useEffect } from "react";
import { ExtensionsContext } from "../../../chat/extensions";
import {
  closeMessageDialog,
  type MessageDialog,
  type MessageDialogProps,
  useMessageDialog,
} from "./openDialog";

const ReadersDialog = lazyComponent(() => import("./ReadersDialog"));
const DecisionDialog = lazyComponent(() => import("./DecisionDialog"));

const DIALOGS: Record<MessageDialog, ComponentType<MessageDialogProps>> = {
  reactors: lazyComponent(() => import("./ReactorsDialog")),
  readers: (props) => <ReadersDialog {...props} kind="readers" />,
  confirmations: (props) => <ReadersDialog {...props} kind="confirmations" />,
  forward: lazyComponent(() => import("./ForwardDialog")),
  remind: lazyComponent(() => import("./ReminderDialog")),
  request: lazyComponent(() => import("./RequestDialog")),
  removeRequest: lazyComponent(() => import("./RemoveRequestDialog")),
  approve: (props) => <DecisionDialog {...props} status="approved" />,
  decline: (props) => <DecisionDialog {...props} status="declined" />,
  voters: lazyComponent(() => import("./VotersDialog")),
  closePoll: lazyComponent(() => import("./ClosePollDialog")),
  removeLinks: lazyComponent(() => import("./RemoveLinksDialog")),
  shareAsNote: lazyComponent(() => import("./ShareAsNoteDialog")),
  diagnostics: Diagnostics,
};

function Diagnostics({ message, onClose }: MessageDialogProps) {
  const { DiagnosticsDialog } = useContext(ExtensionsContext);
  return (
    DiagnosticsDialog && (
      <DiagnosticsDialog roomId={message.roomId} seq={message.seq} onClose={onClose} />
    )
  );
}

/** Renders the open dialog outside the message list, whose rows and menus can unmount at any time. */
export function MessageDialogs() {
  const { name, message } = useMessageDialog();
  useEffect(() => closeMessageDialog, []);
  const Open = name && DIALOGS[name];
  return (
    <Suspense>
      {Open && message && <Open message={message} onClose={closeMessageDialog} />}
    </Suspense>
  );
}
