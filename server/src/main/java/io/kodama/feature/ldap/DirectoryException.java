package io.kodama.feature.ldap;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import io.kodama.platform.outbound.ConnectionReport;
import io.kodama.platform.runtime.RemoteText;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.UntrustedCertificate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A failure to read the directory. The message explains the cause to an administrator. */
final class DirectoryException extends Exception {
  private static final long serialVersionUID = 1;
  private static final int MAX_DETAIL_LENGTH = 500;
  private static final String CLIENT_CERTIFICATE_ADVICE =
      "If the server requires a client certificate, check ldap.client-certificate.";

  /** The steps of reading a directory, in order. */
  enum Step {
    CONNECT,
    TLS,
    BIND,
    USERS,
    GROUPS
  }

  private final Step step;

  DirectoryException(Step step, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.step = step;
  }

  /** Explains an error that the LDAP client reported. */
  static DirectoryException of(Step step, String operation, LDAPException failure) {
    // The client's own result codes mislead: it reports an untrusted certificate as "server down".
    String diagnostic = failure.getDiagnosticMessage();
    String reason =
        failure.getCause() != null
            ? StartupException.rootMessage(failure)
            : failure.getResultCode().getName() + (diagnostic == null ? "" : ": " + diagnostic);
    String detail = RemoteText.sanitize(reason, MAX_DETAIL_LENGTH);
    return new DirectoryException(
        step, "Failed to %s (%s). %s".formatted(operation, detail, advice(step, failure)), failure);
  }

  Step step() {
    return step;
  }

  String explanation() {
    return Objects.requireNonNull(getMessage());
  }

  private static String advice(Step step, LDAPException failure) {
    if (step == Step.CONNECT) {
      return ConnectionReport.explainNetwork(failure).map(reason -> reason + " ").orElse("")
          + "Check the host and port in ldap.url, DNS and the firewall.";
    }
    if (step == Step.TLS && !failure.getResultCode().equals(ResultCode.TIMEOUT)) {
      return UntrustedCertificate.explain(failure).isPresent()
          ? "The certificate is not trusted or has expired. For a private CA, set ldap.ca-file or ldap.ca-certificate."
          : "Check that TLS is enabled on the server, and that ldap.url uses ldaps:// for the TLS port (636) or ldap:// for the StartTLS port (389). "
              + CLIENT_CERTIFICATE_ADVICE;
    }
    String base =
        (step == Step.GROUPS ? "ldap.groups.base-dn" : "ldap.users.base-dn")
            + ", which defaults to ldap.base-dn";
    return switch (failure.getResultCode().intValue()) {
      case ResultCode.INVALID_CREDENTIALS_INT_VALUE, ResultCode.INVALID_DN_SYNTAX_INT_VALUE ->
          "Check ldap.bind-dn and ldap.bind-password, and that the account is not locked or expired.";
      case ResultCode.STRONG_AUTH_REQUIRED_INT_VALUE,
          ResultCode.CONFIDENTIALITY_REQUIRED_INT_VALUE ->
          "The server requires encryption. Use ldaps:// or enable ldap.start-tls.";
      case ResultCode.NO_SUCH_OBJECT_INT_VALUE ->
          "The base DN does not exist, or the service account may not read it. Check " + base + ".";
      case ResultCode.REFERRAL_INT_VALUE ->
          "Another server holds the base DN, and referrals are not followed. Correct "
              + base
              + ", or connect to that server or a global catalog.";
      case ResultCode.SIZE_LIMIT_EXCEEDED_INT_VALUE, ResultCode.ADMIN_LIMIT_EXCEEDED_INT_VALUE ->
          "Raise the size limit of the service account (OpenLDAP: size.prtotal=unlimited), or lower ldap.sync.page-size.";
      case ResultCode.OPERATIONS_ERROR_INT_VALUE, ResultCode.INSUFFICIENT_ACCESS_RIGHTS_INT_VALUE ->
          "Set ldap.bind-dn to an account that may read users and groups.";
      case ResultCode.TIMEOUT_INT_VALUE ->
          "Check the load of the directory server, or raise ldap.timeout.";
      // With TLS 1.3, a server rejects a client only after the handshake.
      case ResultCode.SERVER_DOWN_INT_VALUE,
          ResultCode.LOCAL_ERROR_INT_VALUE,
          ResultCode.DECODING_ERROR_INT_VALUE ->
          "Check the log of the directory server. " + CLIENT_CERTIFICATE_ADVICE;
      default -> "Check the log of the directory server.";
    };
  }
}
