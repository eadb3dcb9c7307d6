package io.kodama.feature.email;

import io.kodama.feature.email.EmailOutbox.Recipient;
import io.kodama.feature.invitations.InviteStore.Addressee;
import io.kodama.platform.mail.Email;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/** The email templates of each language. */
enum EmailTemplates {
  EN(
      "d MMMM y",
      "A new password for %s",
      """
      %s, somebody asked for a new password for your account %s at %s.

      To choose one, open this link. It works once, within a day:

      %s

      If that was not you, do nothing. Your password stays as it is.
      """,
      "%s invites you to %s",
      """
      %s invites you to %s.

      Open this link and choose a name and a password:

      %s

      The link works once, until %s.
      """,
      "Your account at %s",
      """
      Somebody wants to join %s with this address.

      If that was you, open this link and choose a name and a password. It works once, within a day:

      %s

      If not, do nothing.
      """),
  JA(
      "y年M月d日",
      "%sの新しいパスワード",
      """
      %sさん

      アカウント %s（%s）の新しいパスワードの設定が申し込まれました。

      次のリンクを開いて、新しいパスワードを決めてください。リンクは1日以内に1回だけ使えます。

      %s

      お心当たりがなければ、何もする必要はありません。パスワードは変わりません。
      """,
      "%sさんから%sへの招待",
      """
      %sさんから%sへの招待です。

      次のリンクを開いて、名前とパスワードを決めてください。

      %s

      リンクは%sまで、1回だけ使えます。
      """,
      "%sのアカウント作成",
      """
      このメールアドレスで%sへの登録が申し込まれました。

      次のリンクを開いて、名前とパスワードを決めてください。リンクは1日以内に1回だけ使えます。

      %s

      お心当たりがなければ、何もする必要はありません。
      """);

  /**
   * Punctuation that lets an email client turn a name into a link. {@code =?} starts an encoded
   * word (RFC 2047), which the client would decode to arbitrary text in a header.
   */
  private static final Pattern LINK_PUNCTUATION =
      Pattern.compile("(?<=\\S)[.:/@\\\\。．｡](?=\\S)|(?<==)\\?");

  /** An invisible character that stops email clients from detecting a link. */
  private static final String ZERO_WIDTH_NON_JOINER = "\u200C";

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

  private static String defuseLinks(String name) {
    return LINK_PUNCTUATION
        .matcher(name)
        .replaceAll(ZERO_WIDTH_NON_JOINER + "$0" + ZERO_WIDTH_NON_JOINER);
  }
}
