import { type BotView, ProblemError, type ViewClosing, type ViewError } from "@kodama/client";
import { Button, Dialog, DialogActions, DialogBody, ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { describeError, useAction } from "@kodama/ui/requests";
import { type FormEvent, useEffect, useRef, useState } from "react";
import { useChat } from "../../chat/context";
import { useName } from "../../chat/store/names";
import { Blocks } from "../blocks/Blocks";
import { hasEdits, useBlockValues } from "../blocks/blockValues";
import { controlsOf, hasValue } from "../blocks/controlsOf";
import { validateBlocks } from "../blocks/validation";

interface Props {
  /** The last view of the stack. */
  readonly view: BotView;
  readonly stack: readonly BotView[];
  /** Fetches the views, which the bot may have changed. */
  readonly onSubmitted: () => Promise<void>;
  readonly onClose: (closing: ViewClosing) => void;
}

/** A bot's modal. It names the bot, so that it cannot pass for a dialog of the app. */
export function ModalDialog(props: Props) {
  const { view, stack, onClose } = props;
  const t = useT();
  const chat = useChat();
  const name = useName(view.userId);
  const { values } = useBlockValues(view.viewId, view.blocks);
  return (
    <Dialog
      open
      title={view.title ?? name}
      hint={t("views.bot", { name })}
      isUnsaved={() =>
        stack.some((one) => controlsOf(one.blocks).some(hasValue) && hasEdits(chat, one.viewId))
      }
      onClose={() => onClose({ all: true, state: values })}
    >
      <ViewForm key={view.viewId} {...props} />
    </Dialog>
  );
}

function ViewForm({ view, stack, onSubmitted, onClose }: Props) {
  const t = useT();
  const { api } = useChat().client;
  const { viewId, version, blocks } = view;
  const { values, onChange } = useBlockValues(viewId, blocks);
  const [errors, setErrors] = useState<readonly ViewError[]>([]);
  const [rejections, setRejections] = useState(0);
  const sending = useAction((cause) =>
    cause instanceof ProblemError && cause.code === "changed"
      ? t("views.changed")
      : describeError(cause, t),
  );
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (rejections > 0) {
      const invalid = form.current?.querySelector<HTMLElement>("[aria-invalid=true]");
      (invalid?.querySelector<HTMLElement>("input, button") ?? invalid)?.focus();
    }
  }, [rejections]);

  const submit = (event: FormEvent) => {
    event.preventDefault();
    // The events of a control's confirmation dialog bubble through its portal.
    if (event.target !== event.currentTarget || view.submit === undefined) {
      return;
    }
    void sending.run(async () => {
      let found: readonly ViewError[] = Object.entries(validateBlocks(blocks, values, t)).map(
        ([controlId, message]) => ({ controlId, message }),
      );
      setErrors(found);
      if (found.length === 0) {
        found = (await api.views.submit(viewId, { version, state: values }).finally(onSubmitted))
          .errors;
        setErrors(found);
      }
      if (found.length > 0) {
        setRejections(rejections + 1);
      }
    });
  };
  const notice =
    sending.error ??
    errors.flatMap(({ controlId, message }) => (controlId ? [] : message)).join(" ");
  const goesBack = stack.length > 1 && !view.clearOnClose;

  return (
    <form ref={form} noValidate onSubmit={submit} className="flex min-h-0 flex-col">
      <DialogBody isText={Object.keys(values).length === 0}>
        <Blocks
          autoFocus
          blocks={blocks}
          values={values}
          errors={Object.fromEntries(
            errors.map(({ controlId = "", message }) => [controlId, message]),
          )}
          onChange={(id, changed) => {
            onChange(id, changed);
            setErrors(errors.filter(({ controlId }) => controlId !== id));
          }}
          onAction={(action) => api.views.act(viewId, action)}
        />
      </DialogBody>
      {notice !== "" && (
        <div className="px-5 pt-2 wrap-anywhere">
          <ErrorNotice>{notice}</ErrorNotice>
        </div>
      )}
      <DialogActions>
        <Button className="min-w-0" onClick={() => onClose({ state: values })}>
          <span className="truncate">
            {view.close ?? t(goesBack ? "app.back" : view.submit ? "app.cancel" : "app.close")}
          </span>
        </Button>
        {view.submit !== undefined && (
          // The second click of a double click must not submit the next view.
          <Button
            kind="primary"
            type="submit"
            busy={sending.busy}
            className="min-w-0"
            onClick={(event) => event.detail > 1 && event.preventDefault()}
          >
            <span className="truncate">{view.submit}</span>
          </Button>
        )}
      </DialogActions>
    </form>
  );
}
