import { useMemo } from "react";
import { useCurrentLanguage } from "./i18n";

const UNITS = ["byte", "kilobyte", "megabyte", "gigabyte"] as const;

/** Returns a formatter for file sizes, such as 2.4 MB. */
export function useFormatSize(): (bytes: number) => string {
  const language = useCurrentLanguage();
  return useMemo(() => {
    const formats = UNITS.map(
      (unit) =>
        new Intl.NumberFormat(language, {
          style: "unit",
          unit,
          unitDisplay: unit === "byte" ? "long" : "short",
          maximumFractionDigits: unit === "byte" ? 0 : 1,
        }),
    );
    return (bytes) => {
      const step = Math.min(UNITS.length - 1, Math.max(0, Math.floor(Math.log10(bytes || 1) / 3)));
      return formats[step]?.format(bytes / 1000 ** step) ?? "";
    };
  }, [language]);
}
