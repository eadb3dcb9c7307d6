export interface User {
  readonly userId: string;
  /** Empty for somebody who was removed. */
  readonly username: string;
  readonly displayName: string;
  /** Whether they were removed. */
  readonly former?: boolean;
  /** Whether the account is deactivated: the user cannot sign in or read messages. */
  readonly deactivated?: boolean;
  /** There when it is a program and nobody. */
  readonly bot?: true;
  /** How the name is said, in kana or Latin letters: to sort and find people by. */
  readonly reading?: string;
  /** A square picture, as a path on the server; `?size=small` behind it is for lists. */
  readonly pictureUrl?: string;
  readonly status?: UserStatus;
  readonly workingHours?: WorkingHours;
}

/** What somebody is doing now: an emoji, a text or both. */
export interface UserStatus {
  readonly emoji?: string;
  readonly text?: string;
  /** When it is over; absent for until it is changed. */
  readonly until?: string;
}

export interface WorkingHours {
  /** Ascending; 1 is Monday. */
  readonly days: readonly number[];
  /** Such as `09:00`, by the clock of the time zone. */
  readonly from: string;
  /** On the next day where it is earlier than `from`. */
  readonly to: string;
  readonly timeZone: string;
}

/** What is absent stays as it is. */
export interface ProfileChange {
  readonly displayName?: string | undefined;
  /** Empty for none. */
  readonly reading?: string | undefined;
  /** `null` for none. */
  readonly status?: UserStatus | null | undefined;
  /** `null` for none. */
  readonly workingHours?: WorkingHours | null | undefined;
}

/** A user as they see themselves. */
export interface Self extends User {
  /** Whether they administer the server. */
  readonly admin?: boolean;
  readonly createdAt?: string;
}

export interface UserPresence {
  readonly userId: string;
  readonly status: "online" | "offline";
  /** Null when never seen. */
  readonly lastSeen: string | null;
}

/** A user as administrators see them. */
export interface UserAccount extends User {
  readonly email?: string;
  readonly admin: boolean;
  /** Whether they are kept out. */
  readonly deactivated: boolean;
  /** Absent when not known. */
  readonly lastSeen?: string;
  readonly createdAt: string;
}

/** The newest first; `nextCursor` is absent on the last page. */
export interface UserAccountPage {
  readonly users: readonly UserAccount[];
  readonly nextCursor?: string;
}

/** What is absent stays as it is. */
export interface UserAccountChange {
  readonly displayName?: string | undefined;
  /** Empty for none. */
  readonly email?: string | undefined;
  readonly admin?: boolean | undefined;
  readonly deactivated?: boolean | undefined;
}
