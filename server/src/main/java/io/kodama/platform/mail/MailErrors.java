package io.kodama.platform.mail;

import io.kodama.platform.runtime.RemoteText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Makes the errors of a mail server safe to show and to log. */
public final class MailErrors {

  private static final int MAX_REASON_LENGTH = 500;

  private MailErrors() {}

  /** Returns the failure's message. Some servers quote the command that contained the password. */
  public static String reason(Throwable failure, String username, String password) {
    String message = String.valueOf(failure.getMessage());
    if (!password.isEmpty()) {
      String plain = "\0" + username + "\0" + password;
      for (String sent : List.of(username + plain, plain, password)) {
        message =
            message.replace(
                Base64.getEncoder().encodeToString(sent.getBytes(StandardCharsets.UTF_8)), "***");
      }
      message = message.replace(password, "***");
    }
    return RemoteText.sanitize(message, MAX_REASON_LENGTH);
  }
}
