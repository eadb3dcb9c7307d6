import { Plus, X } from "lucide-react";
import { useState } from "react";
import { useChat } from "../../../chat/context";
import { useT } from "../../../i18n/i18n";
import { LoadStatus } from "../../../requests/LoadStatus";
import { type LoadState, useLoad } from "../../../requests/useLoad";
import { Button } from "../../../ui/Button";
import { Field } from "../../../ui/Field";
import type { Channel } from "./useTeamSettings";

const MAX_CHANNELS = 20;
const MAX_OFFERED = 8;
const ROW = "flex flex-wrap gap-1.5 empty:hidden";

/** Chooses the channels that every new account joins. */
export function DefaultChannels({
  chosen,
  loading,
  onChange,
}: {
  readonly chosen: readonly Channel[] | undefined;
  readonly loading: LoadState;
  readonly onChange: (chosen: readonly Channel[]) => void;
}) {
  const t = useT();
  const { api } = useChat().client;
  const [text, setText] = useState("");
  const query = text.trim().replace(/^[#＃]/, "");
  const found = useLoad((signal) => api.channels(query, { signal }), [api, query], {
    enabled: query !== "",
    delayMs: 150,
  });
  const ids = chosen?.map(({ roomId }) => roomId) ?? [];
  const offered = found.value
    ?.filter(({ roomId, archived }) => !archived && !ids.includes(roomId))
    .slice(0, MAX_OFFERED);
  const toggle = (channel: Channel, button: HTMLElement) => {
    // The button is about to be removed.
    button.closest("fieldset")?.querySelector("input")?.focus();
    const others = chosen?.filter(({ roomId }) => roomId !== channel.roomId) ?? [];
    onChange(ids.includes(channel.roomId) ? others : [...others, channel]);
    setText("");
  };
  const buttons = (channels: readonly Channel[], action: "add" | "remove") =>
    channels.map(({ roomId, name }) => (
      <Button
        key={roomId}
        size="small"
        className="max-w-full"
        disabled={action === "add" && ids.length >= MAX_CHANNELS}
        aria-label={t(`team.defaults.${action}`, { name })}
        onClick={(event) => toggle({ roomId, name }, event.currentTarget)}
      >
        <bdi translate="no" className="truncate">{`#${name}`}</bdi>
        {action === "add" ? (
          <Plus size={14} aria-hidden="true" />
        ) : (
          <X size={14} aria-hidden="true" />
        )}
      </Button>
    ));
  return (
    <fieldset className="min-w-0 space-y-2 py-3">
      <legend className="float-left w-full">{t("team.defaults")}</legend>
      <p className="clear-both text-fine text-ink-faint">
        {t("team.defaults.hint", { max: MAX_CHANNELS })}
      </p>
      <LoadStatus of={loading} quiet />
      {chosen && (
        <>
          <div className={ROW}>{buttons(chosen, "remove")}</div>
          <Field
            type="search"
            label={t("team.defaults.find")}
            autoComplete="off"
            value={text}
            onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
            onChange={(event) => setText(event.target.value)}
          />
          <LoadStatus of={found} quiet />
          <div className={ROW}>{buttons(offered ?? [], "add")}</div>
          {offered?.length === 0 && (
            <p role="status" className="text-sm text-ink-faint">
              {t("browse.none")}
            </p>
          )}
        </>
      )}
    </fieldset>
  );
}
