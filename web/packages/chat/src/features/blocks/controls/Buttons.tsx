import { IconButton, Menu, MenuItem } from "@kodama/ui";
import { Ellipsis, ExternalLink, ThumbsDown, ThumbsUp } from "lucide-react";
import { safeHref } from "../../../markdown/richText";
import { BotButton, botButtonClass } from "../../integrations/bots/BotButton";
import { BotText } from "../BotText";
import { type ControlProps, useBlocks } from "../context";
import { OptionText } from "./OptionText";

const linkIconSlot = <ExternalLink size={13} aria-hidden="true" className="shrink-0" />;

/** A button or a link. A link also opens where controls are disabled, without calling the bot. */
export function ActionButton({ control, attributes: { disabled, ...attributes } }: ControlProps) {
  const { actions, commit } = useBlocks();
  const href = safeHref(control.url ?? "");
  const content = (
    <>
      <BotText text={{ text: control.label ?? "" }} inline />
      {href !== null && linkIconSlot}
    </>
  );
  return href && !control.confirm ? (
    <a
      {...attributes}
      href={href}
      title={href}
      target="_blank"
      rel="noopener noreferrer nofollow"
      onClick={() => commit(control, [])}
      className={botButtonClass(control.style)}
    >
      {content}
    </a>
  ) : (
    <BotButton
      {...attributes}
      button={control}
      actions={actions}
      title={href ?? undefined}
      disabled={disabled && !href}
      onClick={() => commit(control, [], control.url)}
    >
      {content}
    </BotButton>
  );
}

/** Where controls are disabled, the menu offers only its links. */
export function OverflowMenu({ control, attributes }: ControlProps) {
  const { actions, commit } = useBlocks();
  const options = control.options?.filter(({ url }) => url || !attributes.disabled) ?? [];
  return (
    <Menu
      trigger={
        <BotButton {...attributes} button={control} actions={actions} disabled={!options.length}>
          <Ellipsis size={16} aria-hidden="true" />
        </BotButton>
      }
    >
      {options.map((option) => (
        <MenuItem
          key={option.value}
          icon={!!option.url && linkIconSlot}
          onSelect={() => commit(control, [option.value], option.url)}
        >
          <OptionText option={option} />
        </MenuItem>
      ))}
    </Menu>
  );
}

export function FeedbackButtons({ control, values, attributes }: ControlProps) {
  const { actions, commit } = useBlocks();
  return (
    <fieldset
      {...attributes}
      aria-busy={actions.isPending(control.id)}
      className="flex aria-busy:animate-pulse"
    >
      {control.options?.map(({ value, text }, index) => {
        const Icon = index === 0 ? ThumbsUp : ThumbsDown;
        return (
          <IconButton
            key={value}
            label={text.text}
            aria-pressed={values.includes(value)}
            aria-disabled={actions.isPressing}
            onClick={() => commit(control, [value])}
            className="aria-pressed:bg-press aria-pressed:*:fill-current/30 md:max-h-7.5"
          >
            <Icon size={16} aria-hidden="true" />
          </IconButton>
        );
      })}
    </fieldset>
  );
}
