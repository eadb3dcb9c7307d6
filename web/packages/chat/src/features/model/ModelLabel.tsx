import { isolateName, Sentence, useT } from "@kodama/ui/i18n";

/** Marks a result as a model's output, and names the host that received the input. */
export function ModelLabel({ host }: { readonly host: string }) {
  const t = useT();
  return (
    <span className="text-xs wrap-anywhere text-ink-soft">
      <Sentence text={t("model.label", { host: isolateName(host) })} />
    </span>
  );
}
