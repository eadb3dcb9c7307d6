import { type ComponentType, useContext } from "react";
import { ExtensionsContext } from "../../../chat/extensions";
import ClosePollDialog from "./ClosePollDialog";
import DecisionDialog from "./DecisionDialog";
import ForwardDialog from "./ForwardDialog";
import type { MessageDialog, MessageDialogProps } from "./openDialog";
import ReactorsDialog from "./ReactorsDialog";
import ReadersDialog from "./ReadersDialog";
import ReminderDialog from "./ReminderDialog";
import RemoveLinksDialog from "./RemoveLinksDialog";
import RemoveRequestDialog from "./RemoveRequestDialog";
import RequestDialog from "./RequestDialog";
import ShareAsNoteDialog from "./ShareAsNoteDialog";
import VotersDialog from "./VotersDialog";

const DIALOGS: Record<MessageDialog, ComponentType<MessageDialogProps>> = {
  reactors: ReactorsDialog,
  readers: (props) => <ReadersDialog {...props} kind="readers" />,
  confirmations: (props) => <ReadersDialog {...props} kind="confirmations" />,
  forward: ForwardDialog,
  remind: ReminderDialog,
  request: RequestDialog,
  removeRequest: RemoveRequestDialog,
  approve: (props) => <DecisionDialog {...props} status="approved" />,
  decline: (props) => <DecisionDialog {...props} status="declined" />,
  voters: VotersDialog,
  closePoll: ClosePollDialog,
  removeLinks: RemoveLinksDialog,
  shareAsNote: ShareAsNoteDialog,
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

export default function NamedDialog({
  name,
  ...props
}: MessageDialogProps & { readonly name: MessageDialog }) {
  const Open = DIALOGS[name];
  return <Open {...props} />;
}
