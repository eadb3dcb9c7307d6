import { useT } from "@kodama/ui/i18n";
import { useState } from "react";
import languages from "../../../../locales/languages.json";

/** Lists the languages by their own names. The empty value follows the browser. */
export function LanguageSelect({
  value,
  hasAutomatic = false,
  onChange,
}: {
  readonly value: string;
  readonly hasAutomatic?: boolean;
  /** Rejects if the language cannot be loaded. */
  readonly onChange: (tag: string) => Promise<void>;
}) {
  const t = useT();
  // Shown at once, so that arrow keys can pass a language that is still loading.
  const [loading, setLoading] = useState<string>();
  const [hasFailed, setHasFailed] = useState(false);
  const choose = (tag: string) => {
    setLoading(tag);
    setHasFailed(false);
    onChange(tag)
      .catch(() => setHasFailed(true))
      .finally(() => setLoading((latest) => (latest === tag ? undefined : latest)));
  };
  const [mainSlot, modelTranslatedSlot] = [false, true].map((isModelTranslated) =>
    languages
      .filter(({ modelTranslated = false }) => modelTranslated === isModelTranslated)
      .map(({ tag, name }) => (
        <option key={tag} value={tag} lang={tag} translate="no">
          {name}
        </option>
      )),
  );
  return (
    <div className="w-48 max-w-full">
      <select
        aria-label={t("profile.language")}
        value={loading ?? value}
        onChange={({ target }) => choose(target.value)}
        className="h-10 w-full rounded-lg border border-edge bg-raise px-2 max-md:text-base md:h-9"
      >
        {hasAutomatic && <option value="">{t("profile.language.browser")}</option>}
        {mainSlot}
        <optgroup label={t("language.modelTranslated")}>{modelTranslatedSlot}</optgroup>
      </select>
      {hasFailed && (
        <p role="alert" className="mt-1 text-fine text-danger">
          {t("language.failed")}
        </p>
      )}
    </div>
  );
}
