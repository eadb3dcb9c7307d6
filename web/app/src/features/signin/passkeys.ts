import type { AccessApi, PasskeyOptions, PasskeyResponse, Proof } from "@kodama/client";

/** Passkeys require a secure context and a host name rather than an IP address. */
export function canUsePasskeys(): boolean {
  return (
    globalThis.isSecureContext &&
    globalThis.PublicKeyCredential !== undefined &&
    !/^[\d.]+$|:/.test(location.hostname)
  );
}

/** Prompts the user to authenticate with a passkey. Returns undefined if they cancel. */
export function getPasskey(requested: PasskeyOptions): Promise<PasskeyResponse | undefined> {
  const publicKey =
    PublicKeyCredential.parseRequestOptionsFromJSON?.(JSON.parse(requested.options)) ??
    parseOptions(requested);
  return answer(requested, () => navigator.credentials.get({ publicKey }));
}

/**
 * Reauthenticates a user who has no password, with a passkey if they have one. Returns undefined if
 * they cancel.
 */
export async function proofWithoutPassword(access: AccessApi): Promise<Proof | undefined> {
  const passkeys = await access.passkeys();
  return passkeys.length === 0 ? "" : getPasskey(await access.passkeyOptions());
}

/** Prompts the user to create a passkey. Returns undefined if they cancel. */
export function createPasskey(requested: PasskeyOptions): Promise<PasskeyResponse | undefined> {
  const publicKey =
    PublicKeyCredential.parseCreationOptionsFromJSON?.(JSON.parse(requested.options)) ??
    parseOptions(requested);
  return answer(requested, () => navigator.credentials.create({ publicKey }));
}

/** Decodes the binary fields of WebAuthn options. Safari can do so itself only since 18.4. */
function parseOptions<T>({ options }: PasskeyOptions): T {
  const parsed = JSON.parse(options);
  const decode = (text: string) =>
    Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
  for (const entity of [parsed.user, parsed.allowCredentials, parsed.excludeCredentials].flat()) {
    if (entity) {
      entity.id = decode(entity.id);
    }
  }
  return { ...parsed, challenge: decode(parsed.challenge) };
}

async function answer(
  { ticket }: PasskeyOptions,
  ask: () => Promise<Credential | null>,
): Promise<PasskeyResponse | undefined> {
  try {
    const credential = (await ask()) as PublicKeyCredential | null;
    return credential === null ? undefined : { ticket, credential: serialize(credential) };
  } catch (rejection) {
    if (rejection instanceof DOMException) {
      return undefined; // Cancelled, timed out or already registered. The browser has informed the user.
    }
    throw rejection;
  }
}

/**
 * Returns the parts of the credential's WebAuthn JSON form that the server verifies. Password
 * manager extensions return look-alike objects on which `toJSON` and other methods are missing or
 * throw, so this reads data properties only.
 */
function serialize({ id, rawId, type, response }: PublicKeyCredential): string {
  const parts = response as Partial<
    AuthenticatorAttestationResponse & AuthenticatorAssertionResponse
  >;
  const signed = parts.attestationObject
    ? { attestationObject: base64url(parts.attestationObject) }
    : {
        authenticatorData: base64url(parts.authenticatorData),
        signature: base64url(parts.signature),
        userHandle: base64url(parts.userHandle),
      };
  return JSON.stringify({
    id,
    rawId: base64url(rawId),
    type,
    response: { clientDataJSON: base64url(parts.clientDataJSON), ...signed },
    clientExtensionResults: {},
  });
}

/** Returns undefined for missing or empty data. Some extensions use views instead of buffers. */
function base64url(data: BufferSource | null | undefined): string | undefined {
  const bytes = ArrayBuffer.isView(data)
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data ?? new ArrayBuffer(0));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "") || undefined;
}
