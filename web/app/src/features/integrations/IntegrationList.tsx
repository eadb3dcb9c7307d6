import { useDates, useT } from "@kodama/ui/i18n";
import {
  type Confirmation,
  ConfirmButton,
  type LoadState,
  useAction,
  useLoad,
} from "@kodama/ui/requests";
import { type ReactNode, useId } from "react";
import { usePolling } from "../../requests/usePolling";

export interface ChangeButton {
  readonly busy: boolean;
  readonly onClick: () => void;
}

/** A list of integrations loaded from the server. */
export interface Integrations<T> extends LoadState {
  /** Undefined until loaded. */
  readonly items: readonly T[] | undefined;
  /** The error of the last change. */
  readonly error: string | null;
  /** Returns the properties of a button that runs a change and then reloads the list. */
  readonly change: (key: string, task: () => Promise<unknown>) => ChangeButton;
  /** Appends a newly created item. */
  readonly added: (item: T) => void;
}

/** `load` must be stable. With `pollMs`, a list that is not empty is kept current. */
export function useIntegrations<T>(
  load: () => Promise<readonly T[]>,
  pollMs?: number,
): Integrations<T> {
  const loaded = useLoad(() => load(), [load]);
  usePolling(loaded, loaded.value?.length ? pollMs : undefined);
  const { value: items, reload, update } = loaded;
  const { run, isBusy, error } = useAction();
  const change = (key: string, task: () => Promise<unknown>) => ({
    busy: isBusy(key),
    onClick: () => void run(() => task().then(reload), key),
  });
  const added = (item: T) => (items ? update((before = []) => [...before, item]) : void reload());
  return { ...loaded, items, error, change, added };
}

/** A list row with an integration's name, details and actions. */
export function IntegrationItem({
  name,
  removeLabel,
  remove,
  actionsSlot,
  children,
}: {
  readonly name: string;
  readonly children?: ReactNode;
} & (
  | {
      /** The label of the remove button. */
      readonly removeLabel: string;
      readonly remove: Confirmation;
      readonly actionsSlot?: never;
    }
  | { readonly removeLabel?: never; readonly remove?: never; readonly actionsSlot: ReactNode }
)) {
  const id = useId();
  return (
    <li className="flex min-h-12 items-center gap-2">
      <div id={id} className="min-w-0 flex-1 text-sm">
        <bdi translate="no" className="wrap-anywhere">
          {name}
        </bdi>
        {children}
      </div>
      {actionsSlot}
      {remove && removeLabel !== undefined && (
        <ConfirmButton size="small" aria-describedby={id} {...remove}>
          {removeLabel}
        </ConfirmButton>
      )}
    </li>
  );
}

/** Shows when an integration was last used. */
export function LastUsed({ at }: { readonly at: string | undefined }) {
  const t = useT();
  const dates = useDates();
  return (
    <p className="text-fine text-ink-faint">
      {at === undefined
        ? t("webhooks.unused")
        : t("webhooks.used", { day: dates.date(new Date(at)) })}
    </p>
  );
}
