import { Button, Dialog, DialogActions, DialogBody, FileName } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useChat } from "../../../chat/context";
import { useName } from "../../../chat/store/names";
import { BlockText } from "../../../content/BlockText";
import { respond } from "../../tasks/responses";
import type { MessageDialogProps } from "./openDialog";

/**
 * Shows the whole text of an approval before a decision. `message` does not follow later edits, so the
 * server rejects a decision about any other text than the one shown here.
 */
export default function DecisionDialog({
  message,
  status,
  onClose,
}: MessageDialogProps & { readonly status: "approved" | "declined" }) {
  const t = useT();
  const chat = useChat();
  const author = useName(message.userId);
  const { content, forwarded, files = [] } = message;
  const action = status === "approved" ? "approve" : "decline";
  return (
    <Dialog open onClose={onClose} title={t(`approval.${action}.title`)} hint={t("approval.final")}>
      <DialogBody isText>
        <div data-prose className="space-y-1 border-s-3 border-line-strong ps-3 wrap-anywhere">
          <bdi translate="no" className="block text-sm font-semibold">
            {author}
          </bdi>
          <BlockText text={content} />
          {forwarded && forwarded.content !== content && <BlockText text={forwarded.content} />}
          {files.map(({ fileId, name }) => (
            <p key={fileId} className="text-sm text-ink-soft">
              <FileName name={name} />
            </p>
          ))}
        </div>
      </DialogBody>
      <DialogActions>
        <Button onClick={onClose}>{t("app.cancel")}</Button>
        <Button
          kind={status === "approved" ? "primary" : "danger"}
          // The second click of a double click on the card can land here.
          onClick={async ({ detail }) =>
            detail < 2 && (await respond(chat, message, status)) && onClose()
          }
        >
          {t(`approval.${action}`)}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
