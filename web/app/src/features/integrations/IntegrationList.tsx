import { type ReactNode, useCallback, useEffect, useId, useState } from "react";
import { useDates } from "../../i18n/dates";
import { useT } from "../../i18n/i18n";
import { useAction } from "../../requests/useAction";
import { Button } from "../../ui/Button";
import { ErrorNotice } from "../../ui/Notice";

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

/** Those of one kind that a room has, with a button to add another. */
export function IntegrationSection<T>({
  title,
  add,
  integrations: { items, error },
  onAdd,
  children,
}: {
  readonly title: string;
  readonly add: string;
  readonly integrations: Integrations<T>;
  readonly onAdd: () => void;
  /** Shows one of them. */
  readonly children: (item: T) => ReactNode;
}) {
  return items === undefined ? null : (
    <section aria-label={title} className="px-5 pt-3">
      <h3 className="pb-1 text-sm font-bold">{title}</h3>
      {error !== null && <ErrorNotice>{error}</ErrorNotice>}
      <ul>{items.map(children)}</ul>
      <Button size="small" onClick={onAdd} className="mt-1">
        {add}
      </Button>
    </section>
  );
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
