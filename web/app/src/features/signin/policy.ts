import { KodamaApi, ProblemError, type SignInOptions } from "@kodama/client";
import type { Translate } from "@kodama/ui/i18n";
import { describeError, useLoad } from "@kodama/ui/requests";

export const DEFAULT_OPTIONS: SignInOptions = {
  ssoOnly: false,
  exemptGuests: true,
  ssoRegistration: false,
  minPasswordLength: 8,
};

/**
 * Loads the public part of the sign-in policy. Returns undefined while loading, and the defaults
 * after a failure, because the server enforces the policy anyway.
 */
export function useSignInOptions(baseUrl: string): SignInOptions | undefined {
  const { value, failure } = useLoad(
    (signal) => new KodamaApi({ baseUrl }).server({ signal }),
    [baseUrl],
  );
  return value || failure != null ? (value?.signIn ?? DEFAULT_OPTIONS) : undefined;
}

/** Like `describeError`, but also explains the rules of the sign-in policy. */
export function describeSignInError(error: unknown, t: Translate): string {
  if (error instanceof ProblemError) {
    switch (error.policy) {
      case "sso_only":
        return t(error.code === "wrong_credentials" ? "policy.wrong" : "policy.sso_only");
      case "enrollment":
      case "passkey":
      case "last_method":
        return t(`policy.${error.policy}`);
    }
  }
  return describeError(error, t);
}
