import { Button, buttonClass, cx, Link } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { Circle, CircleCheck, CircleMinus } from "lucide-react";
import { type ReactNode, useId, useState } from "react";
import { InviteButton } from "../../invitations/InviteButton";
import { setDismissed } from "./choices";
import { InstructionsDialog } from "./InstructionsDialog";
import { OPTIONAL_STEPS, type Progress, STEPS, type Step } from "./progress";

const ROUTES = {
  import: { page: "manage", section: "import-export" },
  email: { page: "manage", section: "server", part: "email" },
} as const;

const ICONS = { open: Circle, done: CircleCheck, skipped: CircleMinus } as const;

/** The title and the progress. The children are actions. */
export function ChecklistHeader({
  open,
  children,
}: {
  readonly open: readonly Step[];
  readonly children?: ReactNode;
}) {
  const t = useT();
  const finished = STEPS.length - open.length;
  return (
    <>
      <div className="flex items-center gap-3">
        <h2 className="phrases flex-1 text-base font-bold">{t("onboarding.title")}</h2>
        <p role="status" className="text-fine whitespace-nowrap text-ink-soft">
          {t("checklist.progress", { done: finished, total: STEPS.length })}
        </p>
        {children}
      </div>
      <div aria-hidden="true" className="mt-2 flex gap-1">
        {STEPS.map((step, index) => (
          <span
            key={step}
            className={cx("h-1 flex-1 rounded-full", index < finished ? "bg-online" : "bg-line")}
          />
        ))}
      </div>
    </>
  );
}

/** The steps that make a new server ready for a team, each with its action. */
export function Checklist({
  progress,
  open,
}: {
  readonly progress: Progress;
  readonly open: readonly Step[];
}) {
  return (
    <ol className="mt-2 divide-y divide-line">
      {STEPS.map((step) => (
        <StepRow
          key={step}
          step={step}
          state={progress.done[step] ? "done" : open.includes(step) ? "open" : "skipped"}
        />
      ))}
    </ol>
  );
}

function StepRow({ step, state }: { readonly step: Step; readonly state: keyof typeof ICONS }) {
  const t = useT();
  const id = useId();
  const Icon = ICONS[state];
  return (
    <li className="flex gap-3 py-3">
      <Icon
        size={20}
        role="img"
        aria-label={t(`checklist.state.${state}`)}
        className={cx("mt-0.5 shrink-0", state === "done" ? "text-online" : "text-ink-faint")}
      />
      <div className="flex min-w-0 flex-1 flex-wrap items-center gap-x-4 gap-y-2">
        <div className="min-w-0 flex-1 basis-56">
          <p id={id} className={cx("font-semibold", state !== "open" && "text-ink-soft")}>
            {t(`checklist.${step}.title`)}
          </p>
          {state !== "done" && (
            <p className="phrases text-fine text-ink-soft">{t(`checklist.${step}.hint`)}</p>
          )}
        </div>
        {state !== "done" && (
          <div className="flex gap-1">
            {OPTIONAL_STEPS.includes(step) && (
              <Button
                kind="quiet"
                aria-describedby={id}
                className="max-md:order-last"
                onClick={() => setDismissed(step, state === "open")}
              >
                {t(state === "open" ? "checklist.skip" : "checklist.unskip")}
              </Button>
            )}
            {state === "open" && <StepAction step={step} titleId={id} />}
          </div>
        )}
      </div>
    </li>
  );
}

function StepAction({ step, titleId }: { readonly step: Step; readonly titleId: string }) {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  switch (step) {
    case "invite":
      return <InviteButton />;
    case "import":
    case "email":
      return (
        <Link
          to={ROUTES[step]}
          aria-describedby={titleId}
          className={buttonClass("plain", "medium")}
        >
          {t(step === "import" ? "section.import" : "checklist.setUp")}
        </Link>
      );
    default:
      return (
        <>
          <Button aria-describedby={titleId} onClick={() => setOpen(true)}>
            {t("checklist.setUp")}
          </Button>
          {isOpen && <InstructionsDialog step={step} onClose={() => setOpen(false)} />}
        </>
      );
  }
}
