export { MessageDialogs } from "./dialogs/MessageDialogs";
export { showMessageDialog } from "./dialogs/openDialog";
export { Excerpt } from "./Excerpt";
export { routeOf } from "./navigation";
export { canPost, managesAsMember } from "./permissions";
export { restoreReminder, setReminder } from "./reminders";
export { useDestinations } from "./useDestinations";
