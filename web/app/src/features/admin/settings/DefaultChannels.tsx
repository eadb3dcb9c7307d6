import { useChat } from "@kodama/chat";
import { Button, ErrorNotice, Field } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { Plus, X } from "lucide-react";
import { useState } from "react";
import { SettingsForm } from "../SettingsForm";

interface Channel {
  readonly roomId: string;
  readonly name: string;
}

const MAX_CHANNELS = 20;
const MAX_OFFERED = 8;
const ROW = "flex flex-wrap gap-1.5 empty:hidden";

/** The channels that every new account joins. */
export function DefaultChannelsPage() {
  const t = useT();
  const { rooms } = useChat().client.api.admin;
  const loaded = useLoad((signal) => rooms.defaultChannels({ signal }), [rooms]);
  const [edited, setEdited] = useState<readonly Channel[]>();
  const [isSaved, setSaved] = useState(false);
  const saving = useAction();
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }
  const chosen = edited ?? loaded.value;
  const save = async () => {
    loaded.set(await rooms.setDefaultChannels(idsOf(chosen)));
    setEdited((now) => (now === edited ? undefined : now)); // Keeps a change during the request.
  };
  return (
    <SettingsForm
      label={t("team.defaults")}
      isChanged={idsOf(chosen).join() !== idsOf(loaded.value).join()}
      busy={saving.busy}
      savedText={isSaved && t("config.saved")}
      errorSlot={saving.error !== null && <ErrorNotice>{saving.error}</ErrorNotice>}
      onSave={() => void saving.run(save).then(setSaved)}
      onDiscard={() => {
        setEdited(undefined);
        setSaved(false);
        saving.clear();
      }}
    >
      <ChannelPicker chosen={chosen} onChange={setEdited} />
    </SettingsForm>
  );
}

function idsOf(channels: readonly Channel[]): string[] {
  return channels.map(({ roomId }) => roomId);
}

function ChannelPicker({
  chosen,
  onChange,
}: {
  readonly chosen: readonly Channel[];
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
  const ids = idsOf(chosen);
  const offered = found.value
    ?.filter(({ roomId, archived }) => !archived && !ids.includes(roomId))
    .slice(0, MAX_OFFERED);
  const toggle = (channel: Channel, button: HTMLElement) => {
    // The button is about to be removed.
    button.closest("fieldset")?.querySelector("input")?.focus();
    const others = chosen.filter(({ roomId }) => roomId !== channel.roomId);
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
    <fieldset className="min-w-0 space-y-3">
      <legend className="sr-only">{t("team.defaults")}</legend>
      <p className="phrases text-ink-soft">{t("team.defaults.hint", { max: MAX_CHANNELS })}</p>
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
    </fieldset>
  );
}
