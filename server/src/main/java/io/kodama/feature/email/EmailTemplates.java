package io.kodama.feature.email;

import static io.kodama.platform.mail.EmailText.defuseLinks;

import io.kodama.feature.email.EmailOutbox.Recipient;
import io.kodama.feature.invitations.InviteStore.Addressee;
import io.kodama.platform.mail.Email;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The email templates of each language. */
enum EmailTemplates {
  EN(
      "d MMMM y",
      "Reset your password for %s",
      """
      Hello %s,

      We received a request to reset the password of your account %s at %s.

      Open this link to choose a new password. It can be used once and expires in 24 hours:

      %s

      If you did not request this, you can ignore this email. Your password will not change.
      """,
      "%s invited you to %s",
      """
      %s invited you to join %s.

      Open this link to create your account:

      %s

      The link can be used once and expires on %s.
      """,
      "Create your account at %s",
      """
      We received a request to join %s with this email address.

      Open this link to create your account. It can be used once and expires in 24 hours:

      %s

      If you did not request this, you can ignore this email.
      """),
  JA(
      "y年M月d日",
      "%sのパスワード再設定",
      """
      %sさん

      アカウント %s（%s）のパスワード再設定のリクエストを受け付けました。

      次のリンクを開いて、新しいパスワードを設定してください。リンクの有効期限は24時間で、1回のみ使用できます。

      %s

      お心当たりがない場合は、このメールを破棄してください。パスワードは変更されません。
      """,
      "%sさんから%sへの招待",
      """
      %sさんから%sへの招待です。

      次のリンクを開いて、アカウントを作成してください。

      %s

      リンクの有効期限は%sで、1回のみ使用できます。
      """,
      "%sのアカウント作成",
      """
      このメールアドレスで%sへの登録のリクエストを受け付けました。

      次のリンクを開いて、アカウントを作成してください。リンクの有効期限は24時間で、1回のみ使用できます。

      %s

      お心当たりがない場合は、このメールを破棄してください。
      """);

  private final DateTimeFormatter dateFormat;
  private final String resetSubject;
  private final String reset;
  private final String inviteSubject;
  private final String invite;
  private final String joinSubject;
  private final String join;

  EmailTemplates(
      String datePattern,
      String resetSubject,
      String reset,
      String inviteSubject,
      String invite,
      String joinSubject,
      String join) {
    // A minimal Java runtime has locale data for US English only.
    this.dateFormat = DateTimeFormatter.ofPattern(datePattern, Locale.US);
    this.resetSubject = resetSubject;
    this.reset = reset;
    this.inviteSubject = inviteSubject;
    this.invite = invite;
    this.joinSubject = joinSubject;
    this.join = join;
  }

  static EmailTemplates of(String language) {
    return language.equals("ja") ? JA : EN;
  }

  /**
   * @param team the team's name
   */
  Email reset(Recipient to, String team, String url) {
    String sender = defuseLinks(team);
    return new Email(
        to.address(),
        sender,
        resetSubject.formatted(sender),
        reset.formatted(defuseLinks(to.displayName()), defuseLinks(to.username()), sender, url));
  }

  Email invite(Addressee to, String team, String url) {
    String sender = defuseLinks(team);
    if (to.invitedBy() == null) {
      return new Email(
          to.email(), sender, joinSubject.formatted(sender), join.formatted(sender, url));
    }
    String by = defuseLinks(to.invitedBy());
    return new Email(
        to.email(),
        sender,
        inviteSubject.formatted(by, sender),
        invite.formatted(by, sender, url, formatDate(to.expiresAt())));
  }

  private String formatDate(Instant time) {
    return dateFormat.format(time.atZone(ZoneId.systemDefault()));
  }
}
