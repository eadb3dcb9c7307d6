import { describe, expect, expectTypeOf, it } from "vitest";
import * as sdk from "../src/index.js";

type Call = (api: sdk.KodamaApi, options: sdk.CallOptions) => Promise<unknown>;

/** For each renamed method: the request that it sends, a call by the old name and one by the new. */
const METHODS: [request: string, deprecated: Call, standard: Call][] = [
  [
    "GET /rooms/5/listeners",
    (api, options) => api.listeners("5", options),
    (api, options) => api.outgoingWebhooks("5", options),
  ],
  [
    "POST /rooms/5/listeners",
    (api, options) => api.addListener("5", "https://hook.invalid/", options),
    (api, options) => api.addOutgoingWebhook("5", "https://hook.invalid/", options),
  ],
  [
    "POST /rooms/5/listeners/7/confirm",
    (api, options) => api.confirmListener("5", "7", options),
    (api, options) => api.confirmOutgoingWebhook("5", "7", options),
  ],
  [
    "DELETE /rooms/5/listeners/7",
    (api, options) => api.removeListener("5", "7", options),
    (api, options) => api.removeOutgoingWebhook("5", "7", options),
  ],
  [
    "GET /rooms/5/listeners/7/untold",
    (api, options) => api.untold("5", "7", options),
    (api, options) => api.failedDeliveries("5", "7", options),
  ],
  [
    "POST /rooms/5/listeners/7/untold",
    (api, options) => api.tellAgain("5", "7", options),
    (api, options) => api.retryFailedDeliveries("5", "7", options),
  ],
  [
    "GET /auth/assistants",
    (api, options) => api.assistants(options),
    (api, options) => api.mcpClients(options),
  ],
  [
    "POST /auth/assistants",
    (api, options) => api.addAssistant("Editor", options),
    (api, options) => api.addMcpClient("Editor", options),
  ],
  [
    "DELETE /auth/assistants/7",
    (api, options) => api.removeAssistant("7", options),
    (api, options) => api.removeMcpClient("7", options),
  ],
  [
    "POST /auth/second-step/sign-in",
    (api, options) => api.access.signInBySecondStep("ticket", "123456", options),
    (api, options) => api.access.signInByTwoFactor("ticket", "123456", options),
  ],
  [
    "GET /auth/second-step",
    (api, options) => api.access.secondStep(options),
    (api, options) => api.access.twoFactor(options),
  ],
  [
    "POST /auth/second-step",
    (api, options) => api.access.prepareSecondStep("password", options),
    (api, options) => api.access.prepareTwoFactor("password", options),
  ],
  [
    "PUT /auth/second-step",
    (api, options) => api.access.turnSecondStepOn("ticket", "123456", options),
    (api, options) => api.access.enableTwoFactor("ticket", "123456", options),
  ],
  [
    "POST /auth/second-step/end",
    (api, options) => api.access.turnSecondStepOff("password", options),
    (api, options) => api.access.disableTwoFactor("password", options),
  ],
  [
    "DELETE /admin/users/7/second-step",
    (api, options) => api.admin.takeSecondStepAway("7", options),
    (api, options) => api.admin.disableTwoFactor("7", options),
  ],
];

/** Runs a call against a stub of `fetch`, and returns the requests and the result. */
async function record(call: Call) {
  const requests: { line: string; body: unknown; isAborted: unknown }[] = [];
  const api = new sdk.KodamaApi({
    baseUrl: "http://kodama.invalid",
    fetch: async (url, init) => {
      const path = String(url).replace("http://kodama.invalid/api/v1", "");
      const isAborted = init?.signal?.aborted;
      requests.push({ line: `${init?.method} ${path}`, body: init?.body, isAborted });
      return Response.json({ listeners: [1], untold: [2], assistants: [3], recovery_codes: [4] });
    },
  });
  // The stub ignores the signal, so an aborted one shows that the options were passed on.
  const result = await call(api, { signal: AbortSignal.abort() });
  return { requests, result };
}

describe("deprecated names", () => {
  it.each(METHODS)("should send %s under both method names", async (line, deprecated, standard) => {
    const expected = await record(standard);

    expect(expected.requests).toMatchObject([{ line, isAborted: true }]);
    expect(expected.result).toBeDefined();
    expect(await record(deprecated)).toEqual(expected);
  });

  it("should export the same classes and functions as the standard names", () => {
    const { admin } = new sdk.KodamaApi();

    expect(sdk.RoomCareApi).toBe(sdk.AdminRoomsApi);
    expect(sdk.BotCareApi).toBe(sdk.AdminBotsApi);
    expect(sdk.done).toBe(sdk.promisifyRequest);
    expect(admin.rooms).toBeInstanceOf(sdk.RoomCareApi);
    expect(admin.bots).toBeInstanceOf(sdk.BotCareApi);
  });

  // `npm run typecheck` checks these assertions.
  it("should export the same types as the standard names", () => {
    expectTypeOf<sdk.AddedAssistant>().toEqualTypeOf<sdk.CreatedMcpClient>();
    expectTypeOf<sdk.AddedListener>().toEqualTypeOf<sdk.CreatedOutgoingWebhook>();
    expectTypeOf<sdk.AddedWebhook>().toEqualTypeOf<sdk.CreatedIncomingWebhook>();
    expectTypeOf<sdk.Assistant>().toEqualTypeOf<sdk.McpClient>();
    expectTypeOf<sdk.BotAnswer>().toEqualTypeOf<sdk.BotResponse>();
    expectTypeOf<sdk.BotCareApi>().toEqualTypeOf<sdk.AdminBotsApi>();
    expectTypeOf<sdk.BotRight>().toEqualTypeOf<sdk.BotPermission>();
    expectTypeOf<sdk.Counted>().toEqualTypeOf<sdk.ImportCounts>();
    expectTypeOf<sdk.Deed>().toEqualTypeOf<sdk.MessageAction>();
    expectTypeOf<sdk.FoundMessage>().toEqualTypeOf<sdk.SearchResult>();
    expectTypeOf<sdk.FoundMessages>().toEqualTypeOf<sdk.SearchResultPage>();
    expectTypeOf<sdk.FullQuota>().toEqualTypeOf<sdk.ExceededQuota>();
    expectTypeOf<sdk.Hold>().toEqualTypeOf<sdk.LegalHold>();
    expectTypeOf<sdk.HopTimes>().toEqualTypeOf<sdk.LatencyPercentiles>();
    expectTypeOf<sdk.KeptRoom>().toEqualTypeOf<sdk.AdminRoom>();
    expectTypeOf<sdk.KeptRoomChange>().toEqualTypeOf<sdk.AdminRoomChange>();
    expectTypeOf<sdk.KeptRoomPage>().toEqualTypeOf<sdk.AdminRoomPage>();
    expectTypeOf<sdk.KeptRoomRange>().toEqualTypeOf<sdk.AdminRoomRange>();
    expectTypeOf<sdk.LetterRequest>().toEqualTypeOf<sdk.EmailInviteRequest>();
    expectTypeOf<sdk.ListedPerson>().toEqualTypeOf<sdk.UserListEntry>();
    expectTypeOf<sdk.Listener>().toEqualTypeOf<sdk.OutgoingWebhook>();
    expectTypeOf<sdk.ListenerSummary>().toEqualTypeOf<sdk.OutgoingWebhookSummary>();
    expectTypeOf<sdk.MessagePlace>().toEqualTypeOf<sdk.MessageRef>();
    expectTypeOf<sdk.Notify>().toEqualTypeOf<sdk.NotificationLevel>();
    expectTypeOf<sdk.PasskeyAnswer>().toEqualTypeOf<sdk.PasskeyResponse>();
    expectTypeOf<sdk.PasskeyPerson>().toEqualTypeOf<sdk.PasskeyUser>();
    expectTypeOf<sdk.PeoplePreview>().toEqualTypeOf<sdk.UserListPreview>();
    expectTypeOf<sdk.Person>().toEqualTypeOf<sdk.UserAccount>();
    expectTypeOf<sdk.PersonChange>().toEqualTypeOf<sdk.UserAccountChange>();
    expectTypeOf<sdk.PersonPage>().toEqualTypeOf<sdk.UserAccountPage>();
    expectTypeOf<sdk.PrivateDeed>().toEqualTypeOf<sdk.PrivateMessageAction>();
    expectTypeOf<sdk.Provider>().toEqualTypeOf<sdk.IdentityProvider>();
    expectTypeOf<sdk.ProviderAnswer>().toEqualTypeOf<sdk.ProviderCallback>();
    expectTypeOf<sdk.PushOffer>().toEqualTypeOf<sdk.PushCapabilities>();
    expectTypeOf<sdk.RoomCareApi>().toEqualTypeOf<sdk.AdminRoomsApi>();
    expectTypeOf<sdk.SecondStep>().toEqualTypeOf<sdk.TwoFactorStatus>();
    expectTypeOf<sdk.SecondStepSetup>().toEqualTypeOf<sdk.TwoFactorSetup>();
    expectTypeOf<sdk.ServerDoor>().toEqualTypeOf<sdk.ServerInfo>();
    expectTypeOf<sdk.SettingsChoice>().toEqualTypeOf<sdk.EditableSettings>();
    expectTypeOf<sdk.SignIn>().toEqualTypeOf<sdk.UserSession>();
    expectTypeOf<sdk.Untold>().toEqualTypeOf<sdk.FailedDelivery>();
    expectTypeOf<sdk.WayToProvider>().toEqualTypeOf<sdk.ProviderRedirect>();
    expectTypeOf<sdk.Webhook>().toEqualTypeOf<sdk.IncomingWebhook>();
  });
});
