import type { Block, BlockAction, BlockValues } from "@kodama/client";
import { type KeyboardEvent, useId } from "react";
import { safeHref } from "../../markdown/richText";
import { ActionArea } from "../integrations/bots/ActionArea";
import { useBotActions } from "../integrations/bots/botActions";
import { BlockList } from "./BlockList";
import { BlocksContext, type BlocksState } from "./context";
import { type Control, controlsOf, hasValue } from "./controlsOf";

/** Renders the blocks of a message, a modal or a Home tab. `useBlockValues` holds their values. */
export function Blocks({
  blocks,
  values,
  onChange,
  onAction,
  errors,
  disabled = false,
  autoFocus = false,
  stateKey,
}: {
  readonly blocks: readonly Block[];
  readonly values: BlockValues;
  readonly onChange: (id: string, values: readonly string[]) => void;
  /** Calls the bot. Calls do not overlap, and a rejection is displayed at the control. */
  readonly onAction: (action: BlockAction) => Promise<unknown>;
  /** The errors of input blocks, by control ID. */
  readonly errors?: BlocksState["errors"];
  readonly disabled?: boolean | undefined;
  /** Whether a control with `autofocus` gets the focus. */
  readonly autoFocus?: boolean | undefined;
  /** With a key, pending actions, failures and confirmations outlive the component. */
  readonly stateKey?: string | undefined;
}) {
  const ownKey = useId();
  const actions = useBotActions(stateKey ?? ownKey);
  const controls = controlsOf(blocks);

  const send = (control: Control, next: readonly string[]) => {
    const all = { ...values, [control.id]: next };
    const state = Object.fromEntries(
      controls.filter(hasValue).map(({ id }) => [id, all[id] ?? []]),
    );
    const submit = async () => {
      await onAction({ controlId: control.id, values: next, state });
      if (control.type === "feedback") {
        onChange(control.id, next);
      }
    };
    actions.send({ id: control.id, isPress: !hasValue(control), submit });
  };
  const commit: BlocksState["commit"] = (control, next, url = "") => {
    const proceed = () => {
      const href = safeHref(url);
      if (href) {
        window.open(href, "_blank", "noopener,noreferrer");
      }
      if (hasValue(control)) {
        onChange(control.id, next);
      }
      if ((control.dispatch || control.buttonId) && !control.disabled && !disabled) {
        send(control, next);
      }
    };
    if (!control.confirm) {
      proceed();
    } else if (hasValue(control) || !actions.isPressing) {
      actions.confirm(control.confirm, proceed);
    }
  };
  const isAmbiguous = (control: Control) =>
    controls.some((other) => other.id !== control.id && labelOf(other) === labelOf(control));
  return (
    <BlocksContext.Provider
      value={{
        values,
        errors,
        disabled,
        autoFocus,
        actions,
        isAmbiguous,
        change: onChange,
        commit,
      }}
    >
      <ActionArea
        actions={actions}
        showsFailure={!controls.some(({ id }) => id === actions.failure?.id)}
        onKeyDown={hideFromShortcuts}
        className="text-body wrap-anywhere text-ink"
      >
        <BlockList blocks={blocks} />
      </ActionArea>
    </BlocksContext.Provider>
  );
}

function labelOf({ label, placeholder, type }: Control): string {
  return label ?? placeholder ?? type;
}

/** Keeps the app's single-key shortcuts from firing while a control has the focus. */
function hideFromShortcuts(event: KeyboardEvent): void {
  const isModified = event.ctrlKey || event.metaKey || event.altKey;
  if (!isModified && /^(?:.|ArrowUp)$/.test(event.key)) {
    event.stopPropagation();
  }
}
