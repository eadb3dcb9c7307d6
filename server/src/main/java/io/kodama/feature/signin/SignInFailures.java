package io.kodama.feature.signin;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import java.time.InstantSource;

/** Records rejected sign-ins in the server log and the audit log. */
record SignInFailures(AuditStore audit, InstantSource clock) {

  /** Records one attempt. The username is empty if the attempt matched no account. */
  void record(ApiRequest request, String username) {
    SecurityLog.failedSignIn(request, username, !username.isEmpty());
    audit.add(Action.SIGN_IN_REFUSED.on(username), clock.instant());
  }

  /** Records the attempt of a deactivated user, and returns the error. */
  ApiException deactivated(ApiRequest request, String username) {
    record(request, username);
    return ApiException.of(
        ApiException.Code.DEACTIVATED,
        "This account has been deactivated. Contact an administrator.");
  }
}
