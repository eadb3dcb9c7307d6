import type { AccessApi } from "@kodama/client";

/** How the user confirms a change. Without a password or a provider, use `proofWithoutPassword`. */
export interface Reauthentication {
  readonly hasPassword: boolean;
  /** The provider that replaces a password or passkey which the sign-in policy has turned off. */
  readonly providerId?: string | undefined;
}

export async function loadReauthentication(
  access: AccessApi,
  signal: AbortSignal,
): Promise<Reauthentication> {
  const { password, ssoOnly } = await access.twoFactor({ signal });
  if (!ssoOnly || (!password && (await access.passkeys({ signal })).length === 0)) {
    return { hasPassword: password };
  }
  const [providers, identities] = await Promise.all([
    access.providers({ signal }),
    access.identities({ signal }),
  ]);
  const [latest] = identities
    .filter((identity) => providers.some(({ providerId }) => providerId === identity.providerId))
    .sort((a, b) => (b.lastUsedAt ?? "").localeCompare(a.lastUsedAt ?? ""));
  return { hasPassword: password && latest === undefined, providerId: latest?.providerId };
}
