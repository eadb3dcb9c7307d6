package io.kodama.feature.health;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The description of a problem in one language.
 *
 * @param detailLabel introduces {@link Symptom#detail}
 */
public record HealthTexts(String summary, String detailLabel, String remedy) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns English for any language other than Japanese. */
  public static HealthTexts of(HealthProblem problem, String language) {
    return isJapanese(language) ? japanese(problem) : english(problem);
  }

  static boolean isJapanese(String language) {
    return Locale.forLanguageTag(language).getLanguage().equals("ja");
  }

  public static String time(Instant time) {
    return TIME.format(time);
  }

  /** Returns the symptom's detail with its label, or an empty string. */
  public String detail(Symptom symptom) {
    return symptom.detail().isEmpty() ? "" : detailLabel + " " + symptom.detail();
  }

  private static HealthTexts english(HealthProblem problem) {
    String renew =
        "Renew the certificate in `http.tls-certificate`. No restart is needed. If the server obtains its own certificates (ACME), its log states why the renewal fails.";
    return switch (problem) {
      case DISK_LOW ->
          new HealthTexts(
              "The disk is nearly full",
              "Free space in",
              "Free up space or enlarge the disk. To use less space, move `backup.dir` to another disk or set a retention period.");
      case DISK_FULL ->
          new HealthTexts(
              "The disk is full, so messages are rejected",
              "Free space in",
              "Free up space or enlarge the disk. The server then recovers without a restart. Do not delete files in the `postgres` directory.");
      case BACKUP_FAILED ->
          new HealthTexts(
              "The nightly backup failed",
              "Latest backup:",
              "Make sure that `backup.dir` or `backup.s3.bucket` is writable and has enough space. The server retries every hour.");
      case BACKUP_OVERDUE ->
          new HealthTexts(
              "No backup was made in the last two days",
              "Latest backup:",
              "Make a backup now with `kodama backup`. Then check the schedule (`backup.at` or your own script), and that the server can read `backup.dir`.");
      case CERTIFICATE_EXPIRING ->
          new HealthTexts("The TLS certificate expires soon", "Valid until", renew);
      case CERTIFICATE_EXPIRED ->
          new HealthTexts("The TLS certificate has expired", "Valid until", renew);
      case SETTING_INVALID ->
          new HealthTexts(
              "A stored setting is not in effect",
              "Settings:",
              "Correct it in Administration, or with `kodama config list` and `kodama config set`. Until then, a policy uses its fallback value, and a connection uses only the configuration file.");
      case API_KEY_EXPIRING ->
          new HealthTexts(
              "An API key expires soon",
              "Keys:",
              "Create a new key under Administration > API keys, enter it in the application, and revoke the old key. The tokens that a key issued end with it.");
      case JOB_STUCK ->
          new HealthTexts(
              "A background job is stuck",
              "Jobs:",
              "Search the server log for the job's name, and fix the error that it reports. If there is none, restart the server.");
      case EMAIL_FAILING ->
          new HealthTexts(
              "Email is not being delivered",
              "",
              "Check the mail server and the settings `mail.host`, `mail.username` and `mail.password`. The server log has the mail server's responses. Queued email is retried for a day.");
      case DIRECTORY_SYNC_FAILED ->
          new HealthTexts(
              "The directory sync is failing",
              "",
              "Run `kodama ldap test`, and fix the connection or the credentials. Until then, users who are disabled in the directory stay signed in.");
      case DIRECTORY_SYNC_STOPPED ->
          new HealthTexts(
              "The directory sync stopped because it would remove too many users or groups",
              "",
              "Review the changes with `kodama ldap sync --dry-run`. If they are intended, run `kodama ldap sync --force`. Otherwise fix the LDAP filters.");
      case SCANNER_UNAVAILABLE ->
          new HealthTexts(
              "The virus scanner is unavailable, so uploads are rejected",
              "",
              "Start `clamd`, and check `uploads.clamd`. Files that have passed a scan can still be downloaded.");
      case SEARCH_UNAVAILABLE ->
          new HealthTexts(
              "Search is not working properly",
              "",
              "Make sure that `search.dir` is writable and has enough space. The server then repairs the index automatically.");
    };
  }

  private static HealthTexts japanese(HealthProblem problem) {
    String renew =
        "`http.tls-certificate` の証明書を更新してください。再起動は不要です。証明書を自動取得（ACME）している場合は、更新に失敗した理由をサーバーログで確認してください。";
    return switch (problem) {
      case DISK_LOW ->
          new HealthTexts(
              "ディスクの空き容量が少なくなっています",
              "空き容量",
              "不要なファイルを削除するか、ディスクを拡張してください。`backup.dir` を別のディスクに移すか、保存期間を設定すると使用量を減らせます。");
      case DISK_FULL ->
          new HealthTexts(
              "ディスクに空きがないため、メッセージを送信できません",
              "空き容量",
              "不要なファイルを削除するか、ディスクを拡張してください。再起動しなくても復旧します。`postgres` ディレクトリ内のファイルは削除しないでください。");
      case BACKUP_FAILED ->
          new HealthTexts(
              "定期バックアップに失敗しました",
              "最新のバックアップ:",
              "`backup.dir` または `backup.s3.bucket` の書き込み権限と空き容量を確認してください。1時間ごとに再試行されます。");
      case BACKUP_OVERDUE ->
          new HealthTexts(
              "過去2日間のバックアップがありません",
              "最新のバックアップ:",
              "`kodama backup` で今すぐバックアップを作成してください。その後、スケジュール（`backup.at` または独自のスクリプト）と `backup.dir` の読み取り権限を確認してください。");
      case CERTIFICATE_EXPIRING -> new HealthTexts("TLS証明書の有効期限が近づいています", "有効期限:", renew);
      case CERTIFICATE_EXPIRED -> new HealthTexts("TLS証明書の有効期限が切れています", "有効期限:", renew);
      case SETTING_INVALID ->
          new HealthTexts(
              "保存済みの設定が適用されていません",
              "設定:",
              "管理画面、または `kodama config list` と `kodama config set` で修正してください。修正するまで、ポリシーには代替値が、接続には設定ファイルの値だけが使われます。");
      case API_KEY_EXPIRING ->
          new HealthTexts(
              "APIキーの有効期限が近づいています",
              "キー:",
              "管理画面の「APIキー」で新しいキーを作成してアプリケーションに設定し、古いキーを失効させてください。キーが発行したトークンも同時に無効になります。");
      case JOB_STUCK ->
          new HealthTexts(
              "バックグラウンドジョブが停滞しています",
              "ジョブ:",
              "サーバーログをジョブ名で検索し、エラーの原因を取り除いてください。エラーがない場合は、サーバーを再起動してください。");
      case EMAIL_FAILING ->
          new HealthTexts(
              "メールを送信できません",
              "",
              "メールサーバーの状態と、`mail.host`、`mail.username`、`mail.password` の設定を確認してください。メールサーバーの応答はサーバーログに記録されます。未送信のメールは24時間再試行されます。");
      case DIRECTORY_SYNC_FAILED ->
          new HealthTexts(
              "ディレクトリ同期に失敗しています",
              "",
              "`kodama ldap test` を実行し、接続設定や認証情報を修正してください。復旧するまで、ディレクトリで無効にしたユーザーのセッションは有効なままです。");
      case DIRECTORY_SYNC_STOPPED ->
          new HealthTexts(
              "削除対象のユーザーやグループが多すぎるため、ディレクトリ同期を中止しました",
              "",
              "`kodama ldap sync --dry-run` で変更内容を確認してください。意図した変更であれば `kodama ldap sync --force` を実行し、そうでなければLDAPフィルターを修正してください。");
      case SCANNER_UNAVAILABLE ->
          new HealthTexts(
              "ウイルススキャナーを利用できないため、アップロードできません",
              "",
              "`clamd` を起動し、`uploads.clamd` を確認してください。スキャン済みのファイルは引き続きダウンロードできます。");
      case SEARCH_UNAVAILABLE ->
          new HealthTexts(
              "検索が正常に動作していません", "", "`search.dir` の書き込み権限と空き容量を確認してください。インデックスは自動的に修復されます。");
    };
  }
}
