export { fetchCustomEmoji, reloadCustomEmoji, useCustomEmoji } from "./customEmoji";
export { findEmojiByName, loadEmoji } from "./emoji";
