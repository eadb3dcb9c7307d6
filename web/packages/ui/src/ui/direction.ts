import { useLanguage } from "../i18n/i18n";
import { directionOf } from "../i18n/languages";

/** The text direction of the app's language. */
export function direction(): "ltr" | "rtl" {
  return directionOf(useLanguage.getState().language);
}

/** Swaps ← and → in a right-to-left language, so that `ArrowRight` always means forward. */
export function logicalKey({ key }: { readonly key: string }): string {
  return (
    (direction() === "rtl" && { ArrowLeft: "ArrowRight", ArrowRight: "ArrowLeft" }[key]) || key
  );
}
