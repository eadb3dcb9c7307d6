import type { Block, BlockElement, BlockValues } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";
import { flatBlocks, isControl } from "./controlsOf";

const FORMATS = [
  ["email", /^[^\s@]+@[^\s@]+$/],
  ["url", /^https?:\/\/\S+$/i],
  ["integer", /^-?\d+$/],
  ["decimal", /^-?(?:\d+(?:\.\d+)?|\.\d+)$/],
] as const;

/** Returns the errors of the input blocks, by control ID. The server checks the values again. */
export function validateBlocks(
  blocks: readonly Block[],
  values: BlockValues,
  t: Translate,
): Record<string, string> {
  const errors: Record<string, string> = {};
  for (const { type, element, optional } of flatBlocks(blocks)) {
    if (type === "input" && isControl(element)) {
      const [value = ""] = values[element.id] ?? [];
      const error =
        value.trim() === "" && !optional ? t("blocks.required") : validateText(element, value, t);
      if (error) {
        errors[element.id] = error;
      }
    }
  }
  return errors;
}

/** Returns why a text is invalid for a control. An empty text is valid. */
export function validateText(
  control: BlockElement,
  text: string,
  t: Translate,
): string | undefined {
  const { minLength = 0, maxLength = Infinity, min = -Infinity, max = Infinity } = control;
  const { length } = [...text];
  const format = FORMATS.find(([name]) => name === control.format);
  if (text === "") {
    return undefined;
  }
  if (format && !format[1].test(text)) {
    return t(`blocks.format.${format[0]}`);
  }
  if (length < minLength) {
    return t("blocks.tooShort", { count: minLength });
  }
  if (length > maxLength) {
    return t("blocks.tooLong", { count: maxLength });
  }
  if (Number(text) < min) {
    return t("blocks.tooSmall", { min: String(min) });
  }
  return Number(text) > max ? t("blocks.tooLarge", { max: String(max) }) : undefined;
}
