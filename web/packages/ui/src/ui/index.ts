export { Avatar } from "./Avatar";
export { AvatarStack } from "./AvatarStack";
export { AvatarContext, type AvatarSource } from "./avatars";
export { Button, buttonClass, IconButton } from "./Button";
export { CopyButton } from "./CopyButton";
export { cx } from "./classes";
export { copyToClipboard } from "./clipboard";
export { isComposing } from "./composing";
export { Dialog, DialogActions, DialogBody } from "./Dialog";
export { direction, logicalKey } from "./direction";
export { Field } from "./Field";
export { FileName, plainName } from "./FileName";
export { default as Floating } from "./Floating";
export {
  focusComposer,
  focusEnd,
  focusPage,
  hasKeyboard,
  hasText,
  isWorkingInList,
  MESSAGE_INPUT,
  mainRegion,
} from "./focus";
export { Link } from "./Link";
export { Loading } from "./Loading";
export { lazyComponent, lazyPage, withAdminTexts, withTexts } from "./lazy";
export { LIST_ITEM, previewItem, useListNavigation } from "./listNavigation";
export { loadMenus, Menu, MenuItem, MenuSeparator, Submenu } from "./Menu";
export { default as MenuPopup } from "./MenuPopup";
export { Empty, ErrorNotice } from "./Notice";
export { loadPopovers, Popover } from "./Popover";
export { PortalContext, usePortal } from "./portal";
export { SegmentedControl } from "./SegmentedControl";
export { Setting, SettingGroup, Switch } from "./Setting";
export { Spinner } from "./Spinner";
export {
  FORMAT_SHORTCUTS,
  type FormatShortcut,
  type GlobalShortcut,
  IS_APPLE,
  isShortcut,
  keyComboOf,
  messageShortcutKey,
  onShortcuts,
  runShortcut,
  SHORTCUTS,
  type Shortcut,
} from "./shortcuts";
export { TextAreaField } from "./TextAreaField";
export { TimeInput } from "./TimeInput";
export { TimeZoneNote } from "./TimeZoneNote";
export { useLongPress } from "./useLongPress";
export { hueOf, userColor } from "./userColor";
export { WeekdayPicker } from "./WeekdayPicker";
