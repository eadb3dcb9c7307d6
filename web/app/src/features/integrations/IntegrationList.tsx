import { type ReactNode, useCallback, useEffect, useId, useState } from "react";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";

/** Other programs that have to do with this server, as it lists them. */
export interface Integrations<T> {
  /** Undefined until they are told, or for good where the server knows no such call. */
  readonly items: readonly T[] | undefined;
  readonly error: string | null;
  /** Does something about them, and reads them again. */
  readonly change: (task: () => Promise<unknown>) => void;
  readonly refresh: () => void;
  /** There is another one. */
  readonly added: (item: T) => void;
}

/** `load` must be stable. */
export function useIntegrations<T>(load: () => Promise<readonly T[]>): Integrations<T> {
  const [items, setItems] = useState<readonly T[]>();
  const { run, error } = useAction();
  const reload = useCallback(async () => setItems(await load()), [load]);
  useEffect(() => {
    void run(reload);
  }, [run, reload]);
  const change = (task: () => Promise<unknown>) => void run(() => task().then(reload));
  const added = (item: T) => setItems((before = []) => [...before, item]);
  const refresh = () => void run(reload);
  return { items, error, change, refresh, added };
}

/** One of a list: its name, what is known of it, and what can be done about it. */
export function IntegrationItem({
  name,
  removeLabel,
  onRemove,
  actionsSlot,
  children,
}: {
  readonly name: string;
  readonly children?: ReactNode;
} & (
  | {
      /** What the button says that ends it. */
      readonly removeLabel: string;
      readonly onRemove: () => void;
      readonly actionsSlot?: never;
    }
  | { readonly removeLabel?: never; readonly onRemove?: never; readonly actionsSlot: ReactNode }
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
      {actionsSlot ?? (
        <Button kind="quietDanger" size="small" aria-describedby={id} onClick={onRemove}>
          {removeLabel}
        </Button>
      )}
    </li>
  );
}

/** When it came last. */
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
