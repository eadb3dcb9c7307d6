export interface CustomEmoji {
  /** The shortcode, written between colons in messages and reactions. */
  readonly name: string;
  /** The URL of the image on the server. It requires no token. */
  readonly url: string;
  /** The user who added the emoji. The account may have been removed. */
  readonly userId: string;
}

export interface EmojiList {
  /** Sorted by name. */
  readonly emoji: readonly CustomEmoji[];
  /** Present if the caller may add emoji. */
  readonly mayAdd?: true;
}
