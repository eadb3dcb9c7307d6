interface Family {
  readonly userId: string;
  readonly deviceId: string;
  /** The only valid refresh token; undefined if the family is revoked. */
  live: string | undefined;
  /** The previous refresh token. */
  replaced?: string;
}

/** Issues expiring access tokens and single-use refresh tokens. Reuse revokes the token family. */
export class FakeAccounts {
  /** The lifetime of new access tokens. */
  lifeMs = 3_600_000;
  /** Whether the previous refresh token can be exchanged again. */
  allowsReuse = false;
  refreshes = 0;
  revocations = 0;
  readonly #access = new Map<string, { userId: string; untilMs: number }>();
  readonly #families = new Map<string, Family>();
  #next = 1;

  /** Issues an access token without a sign-in. */
  issue(userId: string, lifeMs = this.lifeMs): string {
    const token = `access-${this.#next++}`;
    this.#access.set(token, { userId, untilMs: Date.now() + lifeMs });
    return token;
  }

  userOf(accessToken: string): string | undefined {
    const access = this.#access.get(accessToken);
    return access && access.untilMs > Date.now() ? access.userId : undefined;
  }

  /** Expires all access tokens. */
  expireAll(): void {
    this.#access.clear();
  }

  revoke(refreshToken: string): void {
    const family = this.#families.get(refreshToken);
    if (family) {
      family.live = undefined;
      this.revocations++;
    }
  }

  handle(path: string, body: Record<string, string>): object | undefined {
    const username = body["username"];
    if (path === "/auth/reset") {
      return this.#grant({ userId: body["code"] ?? "", deviceId: "", live: undefined });
    }
    if (path === "/auth/login" || path === "/auth/register") {
      return username === undefined || body["password"] !== "correct horse"
        ? undefined
        : this.#grant({
            userId: username,
            deviceId: body["device_id"] ?? `device-${this.#next++}`,
            live: undefined,
          });
    }
    const token = body["refresh_token"] ?? "";
    const family = this.#families.get(token);
    const isRepeated = this.allowsReuse && family?.live !== undefined && family.replaced === token;
    if (!family || (family.live !== token && !isRepeated)) {
      this.revoke(token);
      return undefined;
    }
    this.refreshes++;
    family.replaced = token;
    return this.#grant(family);
  }

  #grant(family: Family): object {
    const refreshToken = `refresh-${this.#next++}`;
    family.live = refreshToken;
    this.#families.set(refreshToken, family);
    const { userId, deviceId } = family;
    return {
      user: { user_id: userId, username: userId, display_name: userId },
      device_id: deviceId,
      access_token: this.issue(userId),
      refresh_token: refreshToken,
      expires_in: this.lifeMs / 1000,
    };
  }
}
