import type { HttpClient } from "../http/http-client.js";

/** The base class of every group of HTTP API methods. */
export abstract class ApiBase {
  /** @internal */
  protected readonly http: HttpClient;

  /** @internal */
  constructor(http: HttpClient) {
    this.http = http;
  }
}

type ApiClass = { readonly prototype: ApiBase };

/**
 * Copies the methods of each mixin to the prototype of `target`. `KodamaApi` and `AdminApi` use this
 * to expose the methods of many features on one object. A mixin must not declare fields, because its
 * constructor is never called.
 */
export function applyMixins(target: ApiClass, mixins: readonly ApiClass[]): void {
  for (const mixin of mixins) {
    const { constructor: _, ...methods } = Object.getOwnPropertyDescriptors(mixin.prototype);
    Object.defineProperties(target.prototype, methods);
  }
}
