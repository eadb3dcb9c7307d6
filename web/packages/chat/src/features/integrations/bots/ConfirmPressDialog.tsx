import type { BlockConfirmation } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useId, useLayoutEffect } from "react";
import { createStore, useStore } from "zustand";
import { BlockText } from "../../../content/BlockText";

const instances = createStore<readonly string[]>(() => []);

/** The timeline and a thread can show the same message at once, but only one dialog may open. */
function useIsFirstInstance(): boolean {
  const id = useId();
  useLayoutEffect(() => {
    instances.setState((ids) => [...ids, id], true);
    return () => instances.setState((ids) => ids.filter((other) => other !== id), true);
  }, [id]);
  return useStore(instances, (ids) => ids[0] === id);
}

/** The confirmation dialog that a bot has attached to a control. */
export default function ConfirmPressDialog({
  confirmation: { title, text, confirm, deny, danger },
  onConfirm,
  onClose,
}: {
  readonly confirmation: BlockConfirmation;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
}) {
  const t = useT();
  const isFirst = useIsFirstInstance();
  if (!isFirst) {
    return null;
  }
  return (
    <Dialog open onClose={onClose} title={title || t("bots.confirm.title")}>
      {text.text !== "" && (
        <DialogBody isText>
          <div data-prose className="text-body wrap-anywhere text-ink">
            {text.markdown ? <BlockText text={text.text} /> : <p className="typed">{text.text}</p>}
          </div>
        </DialogBody>
      )}
      <DialogActions>
        <Button onClick={onClose} className="shrink whitespace-normal wrap-anywhere">
          {deny || t("app.cancel")}
        </Button>
        <Button
          kind={danger ? "danger" : "primary"}
          onClick={onConfirm}
          className="shrink whitespace-normal wrap-anywhere"
        >
          {confirm || t("bots.confirm.action")}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
