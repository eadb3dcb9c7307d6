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
}

/** New values by key. `null` removes a stored value. */
export type ConfigValues = Readonly<Record<string, string | null>>;
