package io.kodama.feature.email;

import static io.kodama.platform.mail.EmailText.defuseLinks;

import io.kodama.feature.email.EmailOutbox.Recipient;
import io.kodama.platform.mail.Email;

/** The emails about a change of address, in each language. */
enum AddressTemplates {
  EN(
      "Verify your email address for %s",
      """
      We received a request to use this email address for the account %s at %s.
      Open this link while you are signed in to that account. It expires in 24 hours:

      %s

      If you did not request this, you can ignore this email.
      """,
      "Your email address at %s was changed",
      """
      The email address of your account %s at %s was changed or removed.
      This address no longer receives password reset links or notifications.

      If you did not make this change, contact your administrator immediately.
      """),
  JA(
      "%sのメールアドレスの確認",
      """
      アカウント %s（%s）にこのメールアドレスを登録するリクエストを受け付けました。
      そのアカウントにログインした状態で、次のリンクを開いてください。リンクの有効期限は24時間です。

      %s

      お心当たりがない場合は、このメールを破棄してください。
      """,
      "%sのメールアドレスが変更されました",
      """
      アカウント %s（%s）のメールアドレスが変更または削除されました。
      今後、このアドレスにはパスワード再設定のリンクや通知は届きません。

      お心当たりがない場合は、すぐに管理者に連絡してください。
      """);

  private final String verificationSubject;
  private final String verification;
  private final String noticeSubject;
  private final String notice;

  AddressTemplates(
      String verificationSubject, String verification, String noticeSubject, String notice) {
    this.verificationSubject = verificationSubject;
    this.verification = verification;
    this.noticeSubject = noticeSubject;
    this.notice = notice;
  }

  static AddressTemplates of(String language) {
    return language.equals("ja") ? JA : EN;
  }

  Email verification(Recipient to, String team, String url) {
    String sender = defuseLinks(team);
    return new Email(
        to.address(),
        sender,
        verificationSubject.formatted(sender),
        verification.formatted(defuseLinks(to.username()), sender, url));
  }

  Email notice(Recipient to, String team) {
    String sender = defuseLinks(team);
    return new Email(
        to.address(),
        sender,
        noticeSubject.formatted(sender),
        notice.formatted(defuseLinks(to.username()), sender));
  }
}
