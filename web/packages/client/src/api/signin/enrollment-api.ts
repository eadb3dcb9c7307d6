import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type { KodamaApi } from "../kodama-api.js";
import type {
  EnrolledTwoFactor,
  Grant,
  PasskeyOptions,
  PasskeyResponse,
  TwoFactorSetup,
} from "../schemas.js";

/**
 * Adds the second factor that the sign-in policy requires. Pass the resulting `Grant` to
 * `Session.enter`.
 */
export class EnrollmentApi extends ApiBase {
  readonly #enrollment: string;

  /**
   * @param api a client without tokens
   * @param enrollment the `ticket` of a `ProblemError` whose `policy` is `enrollment`
   */
  constructor(api: KodamaApi, enrollment: string) {
    super(api["http"]);
    this.#enrollment = enrollment;
  }

  /** Starts the setup of an authenticator app. */
  prepareTwoFactor(options?: CallOptions): Promise<TwoFactorSetup> {
    return this.#post("two-factor/new", {}, options);
  }

  enableTwoFactor(ticket: string, code: string, options?: CallOptions): Promise<EnrolledTwoFactor> {
    return this.#post("two-factor", { ticket, code }, options);
  }

  /** Returns the WebAuthn options for creating a passkey. */
  preparePasskey(options?: CallOptions): Promise<PasskeyOptions> {
    return this.#post("passkey/new", {}, options);
  }

  addPasskey(response: PasskeyResponse, options?: CallOptions): Promise<Grant> {
    return this.#post("passkey", response, options);
  }

  #post<T>(path: string, body: object, options?: CallOptions): Promise<T> {
    return this.http.post(
      `/auth/enrollment/${path}`,
      { enrollment: this.#enrollment, ...body },
      options,
    );
  }
}
