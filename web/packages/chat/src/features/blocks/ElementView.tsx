import type { BlockElement, BlockText } from "@kodama/client";
import { hasKeyboard } from "@kodama/ui";
import { useT } from "@kodama/ui/i18n";
import { useMemo } from "react";
import { useChatState } from "../../chat/context";
import { plainText, useParser } from "../../markdown/parse";
import { BlockImage } from "./BlockImage";
import { BotText } from "./BotText";
import { type ControlProps, useBlocks } from "./context";
import { ActionButton, FeedbackButtons, OverflowMenu } from "./controls/Buttons";
import { ChoiceGroup } from "./controls/ChoiceGroup";
import { DateInput } from "./controls/DateInput";
import { Select } from "./controls/Select";
import { TextInput } from "./controls/TextInput";
import { type Control, isControl } from "./controlsOf";

/** By type: the component, and the accessible name of a control that has no label. */
const CONTROLS = {
  button: [ActionButton, "blocks.send"],
  overflow: [OverflowMenu, "blocks.more"],
  feedback: [FeedbackButtons, "blocks.feedback"],
  checkboxes: [ChoiceGroup, "blocks.options"],
  radio_buttons: [ChoiceGroup, "blocks.options"],
  select: [Select, "blocks.select"],
  date: [DateInput, "blocks.date"],
  time: [DateInput, "blocks.time"],
  datetime: [DateInput, "blocks.datetime"],
  text_input: [TextInput, "blocks.text"],
} as const;

/** In characters. */
const MAX_SUBJECT_LENGTH = 100;

interface Placement {
  /** The text that the control refers to. */
  readonly subject?: BlockText | undefined;
  readonly isAccessory?: boolean;
  /** The attributes that connect the control to its input block. */
  readonly field?: Omit<ControlProps["attributes"], "disabled">;
}

export function ElementView({
  element,
  ...placement
}: Placement & { readonly element: BlockElement }) {
  if (element.type === "text") {
    return element.text && <BotText text={element.text} />;
  }
  if (element.type === "image") {
    return <BlockImage image={element} size={placement.isAccessory ? "thumbnail" : "icon"} />;
  }
  return isControl(element) && Object.hasOwn(CONTROLS, element.type) ? (
    <ControlView control={element} {...placement} />
  ) : (
    <Unsupported name={element.name ?? element.type} />
  );
}

function ControlView({
  control,
  subject,
  isAccessory,
  field,
}: Placement & { readonly control: Control }) {
  const t = useT();
  const { values, disabled, autoFocus, isAmbiguous } = useBlocks();
  const [View, defaultName] = CONTROLS[control.type as keyof typeof CONTROLS];
  const label = control.label || control.placeholder || t(defaultName);
  const about = useExcerpt(
    isAmbiguous(control) || (isAccessory && !control.label) ? subject : undefined,
  );
  const name =
    field?.["aria-label"] ||
    control.accessibilityLabel ||
    (about ? t("blocks.name", { label, subject: about }) : label);
  const takesFocus = autoFocus && control.autofocus && hasKeyboard();
  return (
    <View
      control={control}
      values={values[control.id] ?? []}
      isField={field !== undefined}
      attributes={{ ...field, "aria-label": name, disabled: disabled || !!control.disabled }}
      focus={takesFocus ? { autoFocus: true, "data-autofocus": true } : {}}
    />
  );
}

/** Returns the start of a text, without formatting. */
function useExcerpt({ text, markdown }: BlockText = { text: "" }): string {
  const users = useChatState((state) => (text.includes("@") ? state.users : undefined));
  const parser = useParser();
  return useMemo(() => {
    const plain = markdown && parser ? plainText(text, undefined, users) : text;
    return [...plain.trim()].slice(0, MAX_SUBJECT_LENGTH).join("");
  }, [text, markdown, users, parser]);
}

export function Unsupported({ name }: { readonly name: string }) {
  const t = useT();
  return (
    <p className="w-fit rounded-lg border border-dashed border-edge px-2.5 py-1 text-fine leading-5 text-ink-faint">
      {t("blocks.unsupported", { name })}
    </p>
  );
}
