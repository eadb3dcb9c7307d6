import { useChat } from "@kodama/chat";
import {
  type ConfigSetting,
  type ConfigValues,
  ProblemError,
  type ServerConfig,
} from "@kodama/client";
import { ErrorNotice } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { LoadStatus, useAction, useLoad } from "@kodama/ui/requests";
import { createContext, type ReactNode, use, useState } from "react";
import { SettingsForm } from "../SettingsForm";
import { TeamSettingsContext } from "../settings/TeamSettings";

export interface FormState {
  readonly settings: readonly ConfigSetting[];
  readonly publicUrl: string | undefined;
  /** The unsaved values. */
  readonly changes: ConfigValues;
  /** Why the server rejected the last request, as lines of `key: reason`. */
  readonly rejections: readonly string[];
  readonly busy: boolean;
  /** `undefined` discards the unsaved value. */
  readonly change: (key: string, value: string | null | undefined) => void;
  /** Runs a request, and shows its errors in the form. */
  readonly run: (task: () => Promise<unknown>) => Promise<boolean>;
  readonly save: (values: ConfigValues) => Promise<boolean>;
}

const FormContext = createContext<FormState | null>(null);

/** Returns the state of the enclosing `ConfigForm`. */
export function useConfigForm(): FormState {
  const form = use(FormContext);
  if (form === null) {
    throw new Error("A setting must be inside a ConfigForm");
  }
  return form;
}

/** Connects a control to a setting. `fallback` is the default of a setting that does not exist yet. */
export function useConfigValue(key: string, fallback = "") {
  const { settings, changes, rejections, change } = useConfigForm();
  const setting = settings.find((one) => one.key === key);
  const saved = setting?.value ?? fallback;
  const defaultText = setting?.default ?? fallback;
  const unsaved = changes[key];
  const problems = (unsaved === undefined && setting?.problem?.split("\n")) || [];
  return {
    setting,
    value: unsaved === null ? defaultText : (unsaved ?? saved),
    locked: setting?.locked === true,
    error: [...rejections, ...problems]
      .find((line) => line.startsWith(`${key}: `))
      ?.slice(key.length + 2),
    set: (value: string) => change(key, value === saved ? undefined : value),
  };
}

/**
 * A form for runtime settings. It saves the changed fields in one atomic request. Inside
 * `TeamSettings`, it saves those next, so that a page has one Save button.
 */
export function ConfigForm({
  label,
  actionsSlot,
  onSubmit = ({ save, changes }) => save(changes),
  onSaved,
  children,
}: {
  readonly label: string;
  /** Shown between the fields and the Save bar. */
  readonly actionsSlot?: ReactNode;
  /** Replaces the action of the Save button, for example to ask first. */
  readonly onSubmit?: (form: FormState) => unknown;
  readonly onSaved?: (config: ServerConfig) => void;
  readonly children: ReactNode;
}) {
  const t = useT();
  const { config } = useChat().client.api.admin;
  const loaded = useLoad((signal) => config.get({ signal }), [config]);
  const [changes, setChanges] = useState<ConfigValues>({});
  const [rejections, setRejections] = useState<readonly string[]>([]);
  const [isSaved, setSaved] = useState(false);
  const action = useAction();
  const team = use(TeamSettingsContext);
  if (loaded.value === undefined) {
    return <LoadStatus of={loaded} />;
  }

  const { settings, publicUrl } = loaded.value;
  const change: FormState["change"] = (key, value) => {
    setSaved(false);
    setChanges(({ [key]: _, ...others }) =>
      value === undefined ? others : { ...others, [key]: value },
    );
  };
  const run: FormState["run"] = (task) =>
    action.run(async () => {
      setSaved(false);
      setRejections([]);
      try {
        await task();
      } catch (error) {
        if (error instanceof ProblemError && [403, 409, 422].includes(error.status)) {
          setRejections(error.detail.split("\n"));
        }
        throw error;
      }
    });
  const update = async (values: ConfigValues) => {
    const result = await config.update(values);
    loaded.set(result);
    // Keeps what was typed during the request.
    setChanges((now) =>
      Object.fromEntries(Object.entries(now).filter(([key, value]) => value !== changes[key])),
    );
    onSaved?.(result);
  };
  const save: FormState["save"] = (values) =>
    run(async () => {
      if (Object.keys(values).length > 0) {
        await update(values);
      }
      if (team?.isChanged) {
        await team.save();
      }
      setSaved(true);
    });
  const problems = [...new Set(settings.flatMap(({ problem }) => problem?.split("\n") ?? []))];
  const form = { settings, publicUrl, changes, rejections, busy: action.busy, change, run, save };

  return (
    <FormContext value={form}>
      <SettingsForm
        label={label}
        isChanged={Object.keys(changes).length > 0 || team?.isChanged === true}
        isValid={team?.isValid ?? true}
        busy={action.busy}
        savedText={isSaved && t("config.saved")}
        errorSlot={
          rejections.length > 0 ? (
            <Problems title={t("config.rejected")} lines={rejections} />
          ) : (
            action.error !== null && <ErrorNotice>{action.error}</ErrorNotice>
          )
        }
        onSave={() => void onSubmit(form)}
        onDiscard={() => {
          setChanges({});
          team?.discard();
          setSaved(false);
          setRejections([]);
          action.clear();
        }}
      >
        {problems.length > 0 && <Problems title={t("config.problems")} lines={problems} />}
        {children}
        {actionsSlot && <div className="flex flex-wrap items-center gap-2">{actionsSlot}</div>}
      </SettingsForm>
    </FormContext>
  );
}

function Problems({ title, lines }: { readonly title: string; readonly lines: readonly string[] }) {
  return (
    <ErrorNotice>
      <span className="font-semibold">{title}</span>
      {lines.map((line) => (
        <span key={line} lang="en" className="block wrap-anywhere">
          {line}
        </span>
      ))}
    </ErrorNotice>
  );
}
