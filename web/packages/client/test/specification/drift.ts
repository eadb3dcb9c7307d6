/**
 * Compares the client's types with docs/openapi.yaml at compile time. `npm run typecheck` names each
 * difference, for example "getRoom.response.topic is undeclared".
 */
import type { CALLS } from "./calls.js";
import type { Operations } from "./generated.js";

type List = readonly unknown[];
type Item<T> = Extract<T, List>[number];
type Struct<T> = Exclude<Extract<T, object>, List>;
type Key<T> = T extends unknown ? keyof T & string : never;
type Field<T, K> = T extends unknown ? (K extends keyof T ? T[K] : undefined) : never;

/** The ways in which a value of type `Sent` can fail to be exactly described by `Read`. */
type Drift<Sent, Read, Path extends string> = [Sent] extends [never]
  ? never
  : unknown extends Read
    ? never
    :
        | ValueDrift<Exclude<Sent, object>, Read, Path>
        | Drift<Item<Sent>, Item<Read>, `${Path}[]`>
        | ([Struct<Sent>] extends [never]
            ? never
            : FieldDrift<Struct<Sent>, Struct<Read>, Key<Struct<Sent | Read>>, Path>);

type ValueDrift<Sent, Read, Path extends string> = Sent extends Read
  ? never
  : `${Path} can be ${Describe<Sent>}`;

type Describe<T> = string extends T
  ? "any string"
  : number extends T
    ? "any number"
    : T extends string | number | boolean | null | undefined
      ? T
      : "anything";

/** A block contains blocks, whose type has already been compared. */
type RecursivePath = `${string}.blocks[].blocks`;

type FieldDrift<Sent, Read, K extends string, Path extends string> =
  K extends Key<Read>
    ? `${Path}.${K}` extends RecursivePath
      ? never
      : Drift<Field<Sent, K>, Field<Read, K>, `${Path}.${K}`>
    : `${Path}.${K} is undeclared`;

type Calls = typeof CALLS;
type Body<O extends keyof Calls> =
  Parameters<Calls[O]> extends [unknown, infer B] ? NonNullable<B> : never;
type Result<O extends keyof Calls> = Awaited<ReturnType<Calls[O]>>;

/** Methods that return a list unwrap it from the response object. */
type Unwrapped<Response, R> = [R] extends [List]
  ? Extract<Field<Response, Key<Response>>, List>
  : Response;

type Differences = {
  [O in keyof Calls]:
    | Drift<Body<O>, Operations[O]["request"], `${O}.request`>
    | ([Body<O>] extends [never]
        ? never
        : `${O}.request.${Exclude<Key<Operations[O]["request"]>, Key<Body<O>>>} cannot be sent`)
    | Drift<Unwrapped<Operations[O]["response"], Result<O>>, Result<O>, `${O}.response`>;
}[keyof Calls];

type ReturnsBot = `${"addBot" | "changeBot"}.response` | "listBots.response[]";

/** The accepted differences. */
type Intended =
  // These responses share a schema with their request, which allows null. The server omits the field.
  | `${ReturnsBot | "previewManifest.response"}.commands[].${"description" | "hint"} can be null`
  | `${"get" | "replace"}Sidebar.response.sections[].collapsed can be null`
  | `${"scheduleMessage" | "updateScheduledMessage" | "listScheduledMessages"}.response.${string} can be null`
  | `getUserState.response.included.${"sidebar" | "scheduled"}.${string} can be null`
  // The schema is shared with an operation that differs in this field.
  | "beginExport.response.url can be undefined"
  | `getUserState.response.included.${"blocks" | "groups"}.nextCursor is undeclared`
  | "getSignInCodeAccount.request.deviceId cannot be sent"
  // Exact types would break programs that compile against a released client.
  | `${ReturnsBot}.rights[] can be ${"rooms" | "users"}`
  | "createRoom.request.externalId is undeclared"
  | `${"listPasskeys" | "listIdentities" | "listIdentitiesOfUser" | "expectIdentity"}.response[].lastUsedAt can be null`
  // The method converts the body.
  | "createRooms.response[].roomId is undeclared"
  | "sendEvents.response.status is undeclared"
  // The browser defines this object, and the server ignores its other fields.
  | `subscribeDevice.request.subscription.${"expirationTime" | `keys.${string}`} is undeclared`;

type Obsolete<T> = T extends unknown
  ? [Extract<Differences, T>] extends [never]
    ? T
    : never
  : never;

/** Makes the compiler's error message list every member of `T`. */
type Listed<T extends string> = [T] extends [never] ? "none" : `${T}.`;

"none" satisfies Listed<Exclude<Differences, Intended>>;
"none" satisfies Listed<Obsolete<Intended>>;
