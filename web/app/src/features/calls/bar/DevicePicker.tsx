import { useT } from "@kodama/ui/i18n";
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import type { MediaCall } from "../media/mediaCall";

const KINDS = ["microphone", "camera", "speaker"] as const;

/** Selects the microphone, the camera and, where the browser allows it, the speaker. */
export function DevicePicker({ call }: { readonly call: MediaCall }) {
  const t = useT();
  const { devices, selected } = useStore(call.state);
  const fields = useRef<HTMLDivElement>(null);
  useEffect(() => fields.current?.querySelector("select")?.focus(), []);
  return (
    <div ref={fields} className="flex flex-col gap-3 p-4">
      {KINDS.map((kind) => (
        <label key={kind} className="flex flex-col gap-1">
          <span className="text-fine font-semibold">{t(`call.${kind}`)}</span>
          <select
            value={selected[kind] ?? ""}
            onChange={({ target }) => call.selectDevice(kind, target.value)}
            className="h-11 w-full truncate rounded-lg border border-edge bg-raise px-2 max-md:text-base md:h-9"
          >
            {devices[kind].length === 0 && <option value="">{t("call.device.default")}</option>}
            {devices[kind].map(({ id, label }, i) => (
              <option key={id} value={id}>
                {label || `${t(`call.${kind}`)} ${i + 1}`}
              </option>
            ))}
          </select>
        </label>
      ))}
    </div>
  );
}
