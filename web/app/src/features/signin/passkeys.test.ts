import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { createPasskey, getPasskey } from "./passkeys";

const OPTIONS = { ticket: "ticket", options: "{}" };

function buffer(...bytes: number[]): ArrayBuffer {
  return Uint8Array.from(bytes).buffer;
}

function illegalInvocation(): never {
  throw new TypeError("Illegal invocation");
}

function authenticatorReturns(response: object, methods: object): void {
  const credential = {
    id: "-_8",
    rawId: buffer(251, 255),
    type: "public-key",
    response,
    ...methods,
  };
  const resolve = () => Promise.resolve(credential);
  vi.stubGlobal("navigator", { credentials: { create: resolve, get: resolve } });
}

beforeEach(() => {
  vi.stubGlobal("PublicKeyCredential", {
    parseCreationOptionsFromJSON: (options: unknown) => options,
    parseRequestOptionsFromJSON: (options: unknown) => options,
  });
});

afterEach(() => {
  vi.unstubAllGlobals();
});

describe.each([
  ["is missing", {}],
  ["throws", { toJSON: illegalInvocation, getClientExtensionResults: illegalInvocation }],
  ["returns nothing useful", { toJSON: () => ({}) }],
])("a credential whose toJSON %s", (_, methods) => {
  const common = { id: "-_8", rawId: "-_8", type: "public-key", clientExtensionResults: {} };

  test("can be registered", async () => {
    const view = Uint8Array.from([9, 1, 2, 3, 9]).subarray(1, 4);
    authenticatorReturns(
      { clientDataJSON: buffer(1), attestationObject: view, getTransports: illegalInvocation },
      methods,
    );

    const answer = await createPasskey(OPTIONS);

    expect(answer?.ticket).toBe("ticket");
    expect(JSON.parse(answer?.credential ?? "")).toEqual({
      ...common,
      response: { clientDataJSON: "AQ", attestationObject: "AQID" },
    });
  });

  test.each([
    [buffer(4), "BA"],
    [buffer(), undefined],
    [null, undefined],
  ])("can sign in with user handle %o", async (userHandle, encoded) => {
    authenticatorReturns(
      { clientDataJSON: buffer(1), authenticatorData: buffer(2), signature: buffer(3), userHandle },
      methods,
    );

    const answer = await getPasskey(OPTIONS);

    expect(JSON.parse(answer?.credential ?? "")).toEqual({
      ...common,
      response: {
        clientDataJSON: "AQ",
        authenticatorData: "Ag",
        signature: "Aw",
        userHandle: encoded,
      },
    });
  });
});
