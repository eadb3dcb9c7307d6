import type { Message } from "@kodama/client";
import { create } from "zustand";

export type MessageDialog =
  | "reactors"
  | "readers"
  | "confirmations"
  | "forward"
  | "remind"
  | "request"
  | "removeRequest"
  | "approve"
  | "decline"
  | "closePoll"
  | "removeLinks"
  | "voters"
  | "shareAsNote"
  | "diagnostics";

/** The open dialog and its message. Empty while no dialog is open. */
export const useMessageDialog = create<{
  readonly name?: MessageDialog;
  readonly message?: Message;
}>(() => ({}));

export function showMessageDialog(name: MessageDialog, message: Message): void {
  useMessageDialog.setState({ name, message });
}

export function closeMessageDialog(): void {
  if (useMessageDialog.getState().name) {
    useMessageDialog.setState({}, true);
  }
}

export interface MessageDialogProps {
  readonly message: Message;
  readonly onClose: () => void;
}
