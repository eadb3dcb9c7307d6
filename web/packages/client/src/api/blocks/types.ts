/** A text in a block or a control. */
export interface BlockText {
  readonly text: string;
  /** Whether `text` is Kodama Markdown. Otherwise it is literal text. */
  readonly markdown?: boolean;
}

/** One part of the layout of a bot's message or view. The server converts it from Block Kit. */
export interface Block {
  /**
   * `header`, `divider`, `section`, `context`, `actions`, `image`, `input`, `table`, `attachment`
   * or `unsupported`. Later releases can add types: display those like `unsupported`.
   */
  readonly type: string;
  /** The text of a `header` or `section`, or the title of an `image`. */
  readonly text?: BlockText;
  /** The texts that a `section` displays in two columns. */
  readonly fields?: readonly BlockText[];
  /** The element beside the text of a `section`. */
  readonly accessory?: BlockElement;
  /** The contents of `context` and `actions`. */
  readonly elements?: readonly BlockElement[];
  /** The image of an `image`, or the control of an `input`. */
  readonly element?: BlockElement;
  /** The label of an `input`. */
  readonly label?: string;
  readonly hint?: string;
  /** Whether an `input` may be empty when its view is submitted. */
  readonly optional?: boolean;
  /** The cells of a `table`. The first row is the header. */
  readonly rows?: readonly (readonly BlockText[])[];
  /** The color of an `attachment`, as `#rrggbb`. */
  readonly color?: string;
  /** The contents of an `attachment`. */
  readonly blocks?: readonly Block[];
  /** The Block Kit type of an `unsupported` block. */
  readonly name?: string;
}

/** A text, an image or a control in a block. */
export interface BlockElement {
  /**
   * `text`, `image`, `unsupported`, or a control: `button`, `overflow`, `checkboxes`,
   * `radio_buttons`, `feedback`, `select`, `date`, `time`, `datetime` or `text_input`. Later
   * releases can add types: display those like `unsupported`.
   */
  readonly type: string;
  readonly text?: BlockText;
  /** The link of a `button`, or the server's copy of an `image`, relative to `KodamaApi.baseUrl`. */
  readonly url?: string;
  /** The alternative text of an `image`. */
  readonly alt?: string;
  /** The upload that an `image` shows. It can also be in the message's `files`. */
  readonly fileId?: string;
  /** The Block Kit type of an `unsupported` element. */
  readonly name?: string;
  /** Identifies a control in its message or view, also across updates. */
  readonly id?: string;
  /** The value before the user changes it. See `BlockValues`. */
  readonly initial?: readonly string[];
  readonly placeholder?: string;
  /** The dialog to display before the control takes effect. */
  readonly confirm?: BlockConfirmation;
  /** Whether each change is sent to the bot at once. */
  readonly dispatch?: boolean;
  /** Whether no bot receives the control's actions. */
  readonly disabled?: boolean;
  /** Whether the control gets the focus when its view opens. */
  readonly autofocus?: boolean;
  /** The text of a `button`. */
  readonly label?: string;
  /** `primary` or `danger`. */
  readonly style?: string;
  /** For a `button` of an incoming webhook, the id to pass to `BotsApi.press`. */
  readonly buttonId?: string;
  readonly accessibilityLabel?: string;
  /** For `feedback`, the positive option and then the negative one. */
  readonly options?: readonly BlockOption[];
  /** What a `select` offers: `static` for its `options`, `users` or `rooms`. */
  readonly source?: string;
  readonly multiple?: boolean;
  readonly maxSelected?: number;
  /** The types of room that a `select` offers; all if absent. */
  readonly roomTypes?: readonly string[];
  /** Whether a `select` of rooms starts with the room that the user has open. */
  readonly defaultToCurrentRoom?: boolean;
  /** The format of a `text_input`: `email`, `url`, `integer` or `decimal`. */
  readonly format?: string;
  readonly multiline?: boolean;
  readonly minLength?: number;
  readonly maxLength?: number;
  /** The bounds of a number. */
  readonly min?: number;
  readonly max?: number;
  /** When a `text_input` with `dispatch` is sent: on `enter` (the default), on `input`, or both. */
  readonly dispatchOn?: readonly string[];
}

export interface BlockOption {
  /** An opaque value that stays the same across updates. */
  readonly value: string;
  readonly text: BlockText;
  readonly description?: BlockText;
  /** The heading of the option's group in a `select`. */
  readonly group?: string;
  /** The link that an option of an `overflow` opens. */
  readonly url?: string;
}

/** Use a default for an empty title or label. */
export interface BlockConfirmation {
  readonly title: string;
  readonly text: BlockText;
  /** The labels of the two buttons. */
  readonly confirm: string;
  readonly deny: string;
  readonly danger?: boolean;
}

/**
 * The values of controls, by control id: option values, user ids, room ids, or one text. A `date`
 * is `2027-01-31`, a `time` is `09:30`, and a `datetime` is in Unix seconds. An empty control has
 * an empty array.
 */
export type BlockValues = Readonly<Record<string, readonly string[]>>;

/** The use of a control. */
export interface BlockAction {
  readonly controlId: string;
  /** The new value of the control; empty for a button. */
  readonly values?: readonly string[] | undefined;
  /** The values of the controls in the same message or view. */
  readonly state?: BlockValues | undefined;
  /** Identifies the browser tab in which the bot may open a modal. */
  readonly tabId?: string | undefined;
}
