import type { Assistant } from "@kodama/client";
import { useCallback, useState } from "react";
import { useChat } from "../../chat/context";
import { useT } from "../../i18n/i18n";
import { ErrorNotice } from "../../ui/Notice";
import { isProgramName, NameField, ProgramDialog } from "../integrations/IntegrationDialog";
import { LastUse, Program, usePrograms } from "../integrations/IntegrationList";

/** The assistants that the person let in, and a token for another. */
export function AssistantsDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT();
  const { api } = useChat().client;
  const assistants = usePrograms<Assistant>(useCallback(() => api.assistants(), [api]));
  const [name, setName] = useState("");
  const add = async () => {
    const { url, token } = await api.addAssistant(name.trim());
    return [
      { label: t("assistants.url"), value: url },
      { label: t("assistants.token"), hint: t("assistants.token.hint"), value: token },
    ];
  };
  return (
    <ProgramDialog
      title={t("assistants.title")}
      hint={t("assistants.hint")}
      add={t("assistants.add")}
      listSlot={
        <>
          {assistants.error !== null && <ErrorNotice>{assistants.error}</ErrorNotice>}
          <ul className="divide-y divide-line">
            {assistants.items?.map(({ assistantId, name, usedAt }) => (
              <Program
                key={assistantId}
                name={name}
                end={t("assistants.remove")}
                onEnd={() => assistants.change(() => api.removeAssistant(assistantId))}
              >
                <LastUse at={usedAt} />
              </Program>
            ))}
          </ul>
        </>
      }
      isValid={isProgramName(name)}
      onAdd={add}
      onClose={onClose}
    >
      <NameField label={t("assistants.name")} value={name} onChange={setName} />
    </ProgramDialog>
  );
}
