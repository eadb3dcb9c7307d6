/** A runtime setting. Values have the syntax of environment variables. */
export interface ConfigSetting {
  readonly key: string;
  /** The configured, stored or default value. Empty for a secret. */
  readonly value: string;
  readonly default: string;
  /** Whether only the configuration file, the environment or a flag can change it. */
  readonly locked: boolean;
  readonly secret: boolean;
  /** Whether a value is configured or stored. */
  readonly isSet: boolean;
  /** Why the stored value is not in effect. */
  readonly problem?: string;
}

export interface ServerConfig {
  readonly settings: readonly ConfigSetting[];
  /** The value of `http.public-url`, which email requires. */
  readonly publicUrl?: string;
}

export interface ConnectionReport {
  readonly ok: boolean;
  /** Ends with the first step that failed. */
  readonly steps: readonly {
    readonly name: "connect" | "tls" | "discovery" | "keys" | "credentials" | "send";
    readonly ok: boolean;
    /** Whether the step succeeded with a risk. */
    readonly warning?: boolean;
    /** The result, or what failed and how to fix it. */
    readonly detail: string;
  }[];
}

/** The users who would lose their last sign-in method. */
export interface SignInPreview {
  /** The number of users who cannot sign in until an administrator links them. */
  readonly lockedOut: number;
  /** The number of users who depend on a link at their first single sign-on. */
  readonly awaitingLink: number;
  /** Up to 1,000 of the users who are locked out. */
  readonly users: readonly {
    readonly userId: string;
    readonly username: string;
    readonly displayName: string;
  }[];
}

/** New values by key. `null` removes a stored value. */
export type ConfigValues = Readonly<Record<string, string | null>>;
