import type { Message } from "@kodama/client";
import { Button } from "@kodama/ui";
import { HiddenContext, useNavigation, useRouteValue } from "@kodama/ui/browser";
import { useT } from "@kodama/ui/i18n";
import { NotebookText } from "lucide-react";
import { type ReactNode, useContext, useEffect } from "react";
import { endEdit, useEditing } from "../drafts/editing";
import { LastEdit } from "./LastEdit";
import { noteRoute, useEditedNote } from "./openNote";
import { UnsavedEdits } from "./UnsavedEdits";

/** Frames the text of a note in the timeline. An edit that starts here opens in the panel. */
export default function NoteCard({
  message,
  children,
}: {
  readonly message: Message;
  readonly children: ReactNode;
}) {
  const t = useT();
  const { navigate } = useNavigation();
  const isOpen = useRouteValue((route) => route.page === "room" && route.note === message.seq);
  const isHidden = useContext(HiddenContext);
  const editing = useEditing(message.messageId);
  const edit = () => {
    endEdit();
    useEditedNote.setState(message.messageId, true);
    navigate(noteRoute(message));
  };
  useEffect(() => {
    if (editing) {
      edit();
    }
  });
  return (
    <div className="my-0.5 w-136 max-w-full rounded-xl border border-line bg-raise px-3 pb-2">
      <div className="flex flex-wrap items-center gap-x-2 pb-1">
        <span className="flex items-center gap-1.5 text-fine font-semibold text-ink-soft">
          <NotebookText size={15} aria-hidden="true" />
          <span>{t("note.label")}</span>
        </span>
        <span className="flex min-w-0 max-md:order-last max-md:basis-full md:flex-1">
          <LastEdit note={message} />
        </span>
        <Button
          kind="quiet"
          size="small"
          onClick={() => navigate(noteRoute(message))}
          className="-me-2 ms-auto print:hidden"
        >
          {t("note.open")}
        </Button>
      </div>
      {children}
      {!isOpen && !isHidden && <UnsavedEdits note={message} onEdit={edit} />}
    </div>
  );
}
