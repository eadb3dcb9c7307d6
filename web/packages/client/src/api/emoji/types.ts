/** An emoji of the server's own. */
export interface CustomEmoji {
  /** What stands between colons, in messages and as a reaction. */
  readonly name: string;
  /** Of its picture, on the server; it needs no token. */
  readonly url: string;
  /** Who added it, and may be gone. */
  readonly userId: string;
}

export interface EmojiList {
  /** By name. */
  readonly emoji: readonly CustomEmoji[];
  /** There when the caller may add some. */
  readonly mayAdd?: true;
}
