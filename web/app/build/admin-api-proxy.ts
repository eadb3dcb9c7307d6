import { NetworkError } from "@kodama/client";
import type { HttpClient } from "../../packages/client/src/http/http-client";

/** Replaces the client's class in the app's build. See `lazy-admin-api.ts`. */
export function AdminApi(http: HttpClient): object {
  return deferred(async () => {
    const module = await import("../../packages/client/src/api/admin/admin-api").catch((cause) => {
      throw new NetworkError("The administration API could not be loaded.", { cause });
    });
    return new module.AdminApi(http);
  });
}

/** A proxy for the object or method that `load` returns. Members keep their identity, as hooks need. */
function deferred(load: () => Promise<unknown>): object {
  const members = new Map<PropertyKey, object>();
  const call = async (...args: unknown[]) => ((await load()) as CallableFunction)(...args);
  return new Proxy(call, {
    get(_target, name) {
      if (name !== "then" && !members.has(name)) {
        members.set(
          name,
          deferred(async () => {
            const owner = (await load()) as object;
            const member = Reflect.get(owner, name);
            return typeof member === "function" ? member.bind(owner) : member;
          }),
        );
      }
      return members.get(name);
    },
  });
}
