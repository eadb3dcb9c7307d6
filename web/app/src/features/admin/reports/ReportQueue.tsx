import { useChat, useChatState, useName } from "@kodama/chat";
import { InlineText } from "@kodama/chat/content";
import { AccountBadge } from "@kodama/chat/users";
import type { MessageReport, ReportState } from "@kodama/client";
import { Button, Empty, ErrorNotice, SegmentedControl } from "@kodama/ui";
import { isolateName, Sentence, useDates, useT } from "@kodama/ui/i18n";
import { ConfirmDialog, isEmptyList, LoadMore, useAction, usePages } from "@kodama/ui/requests";
import { textDirection } from "@kodama/ui/text";
import { useCallback, useId, useRef, useState } from "react";
import { navigate } from "../../../browser/router";
import { ReportedParts } from "./ReportedParts";

/** The moderation queue of reported messages. */
export default function ReportQueue() {
  const t = useT();
  const [state, setState] = useState<ReportState>("open");
  return (
    <>
      <SegmentedControl<ReportState>
        compact
        label={t("reports.state")}
        value={state}
        options={[
          { value: "open", label: t("reports.open") },
          { value: "closed", label: t("reports.closed") },
        ]}
        onChange={setState}
      />
      <ReportList key={state} state={state} />
    </>
  );
}

function ReportList({ state }: { readonly state: ReportState }) {
  const t = useT();
  const chat = useChat();
  const { reports } = chat.client.api.admin;
  const list = useRef<HTMLUListElement>(null);
  const [deleting, setDeleting] = useState<string>();
  const pages = usePages<MessageReport>(
    useCallback(
      async (cursor, signal) => {
        const page = await reports.list({ state, cursor }, { signal });
        return { items: page.reports, nextCursor: page.nextCursor };
      },
      [reports, state],
    ),
  );
  const toggle = async (reportId: string) => {
    await reports.setState(reportId, state === "open" ? "closed" : "open");
    list.current?.focus({ preventScroll: true }); // The focused button is about to be removed.
    pages.change((items) => items.filter((report) => report.reportId !== reportId));
    chat.notify(t(`reports.${state}.done`));
  };
  return (
    <>
      <ul
        ref={list}
        tabIndex={-1}
        aria-busy={pages.loading}
        className="mt-2 divide-y divide-line outline-none"
      >
        {pages.items.map((report) => (
          <ReportItem
            key={report.reportId}
            report={report}
            onToggle={() => toggle(report.reportId)}
            onDelete={() => setDeleting(report.reportId)}
          />
        ))}
      </ul>
      {isEmptyList(pages) && <Empty title={t(`reports.${state}.none`)} />}
      <LoadMore pages={pages} />
      {deleting && (
        <ConfirmDialog
          title={t("reports.delete.title")}
          hint={t("reports.delete.hint")}
          action={t("message.delete")}
          onConfirm={() => reports.deleteMessage(deleting).then(() => toggle(deleting))}
          onClose={() => setDeleting(undefined)}
        />
      )}
    </>
  );
}

function ReportItem({
  report,
  onToggle,
  onDelete,
}: {
  readonly report: MessageReport;
  readonly onToggle: () => Promise<void>;
  readonly onDelete: () => void;
}) {
  const t = useT();
  const dates = useDates();
  const id = useId();
  const { roomId, seq, state } = report;
  const author = useName(report.authorId);
  const reporter = useName(report.reporterId);
  const isMember = useChatState(({ rooms }) => !!rooms.get(roomId)?.role);
  const toggling = useAction();
  return (
    <li className="space-y-2 py-4">
      <p className="flex flex-wrap items-baseline gap-x-2 wrap-anywhere">
        <bdi translate="no" className="font-semibold">
          {author}
        </bdi>
        <AccountBadge userId={report.authorId} />
        <bdi className="text-fine text-ink-faint">{report.roomName ?? t("reports.unnamed")}</bdi>
      </p>
      <blockquote
        id={id}
        dir={textDirection(report.content)}
        className="border-s-3 border-line-strong ps-3 text-body whitespace-pre-wrap wrap-anywhere"
      >
        <span>{report.content}</span>
        {report.message && <ReportedParts message={report.message} />}
      </blockquote>
      <div>
        <p className="text-fine wrap-anywhere text-ink-faint">
          <Sentence
            text={t("reports.by", {
              name: isolateName(reporter),
              when: dates.dateTime(new Date(report.createdAt)),
            })}
          />
        </p>
        <p dir={textDirection(report.reason)} className="text-sm whitespace-pre-wrap wrap-anywhere">
          <InlineText text={report.reason} />
        </p>
      </div>
      <div className="flex flex-wrap gap-1">
        <Button
          size="small"
          aria-describedby={id}
          busy={toggling.busy}
          onClick={() => void toggling.run(onToggle)}
        >
          {t(`reports.${state}.toggle`)}
        </Button>
        {isMember && (
          <Button
            kind="quiet"
            size="small"
            aria-describedby={id}
            onClick={() => navigate({ page: "room", roomId, seq })}
          >
            {t("reports.go")}
          </Button>
        )}
        {state === "open" && (
          <Button kind="quietDanger" size="small" aria-describedby={id} onClick={onDelete}>
            {t("reports.delete")}
          </Button>
        )}
      </div>
      {toggling.error !== null && <ErrorNotice>{toggling.error}</ErrorNotice>}
    </li>
  );
}
