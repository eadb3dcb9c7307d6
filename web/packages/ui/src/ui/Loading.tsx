import type { ReactNode } from "react";
import { create } from "zustand";
import { useT } from "../i18n/i18n";
import { Button } from "./Button";
import { Empty } from "./Notice";
import { Spinner } from "./Spinner";

/** The number of lazily loaded components being retried, and whether only a reload can help. */
export const useFailedLoads = create(() => ({ count: 0, needsReload: false }));

interface Props {
  readonly onClose?: (() => void) | undefined;
  /** Further actions that work without the component. */
  readonly children?: ReactNode;
}

/** The fallback of a lazily loaded component: a spinner, or an explanation once loading has failed. */
export function Loading(props: Props) {
  const t = useT();
  return useFailedLoads().count > 0 ? (
    <Unavailable {...props} />
  ) : (
    <div aria-busy="true" className="comes-late flex flex-1 items-center justify-center">
      <Spinner label={t("app.loading")} />
    </div>
  );
}

export function Unavailable({ onClose, children }: Props) {
  const t = useT();
  const { needsReload } = useFailedLoads();
  return (
    <div role="alert" className="m-auto">
      <Empty
        title={t("app.notLoaded")}
        hint={t(needsReload ? "app.crashed.detail" : "error.unreachable")}
      >
        {needsReload && <Button onClick={() => location.reload()}>{t("app.reload")}</Button>}
        {onClose && <Button onClick={() => onClose()}>{t("app.close")}</Button>}
        {children}
      </Empty>
    </div>
  );
}

/** A native dialog, because the code of the app's own dialogs is loaded lazily too. */
export function UnavailableDialog({ onClose }: Props) {
  const t = useT();
  return (
    <dialog
      ref={(dialog) => dialog?.showModal()}
      aria-label={t("app.notLoaded")}
      onClose={() => onClose?.()}
      className="m-auto rounded-2xl bg-surface text-ink backdrop:bg-black/45"
    >
      <Unavailable onClose={onClose} />
    </dialog>
  );
}
