package io.kodama.app;

import io.kodama.app.backup.BackupSettings;
import io.kodama.core.auth.ApiKeySettings;
import io.kodama.core.balance.RebalanceSettings;
import io.kodama.core.ingest.IngestSettings;
import io.kodama.core.ingest.QueuePolicySettings;
import io.kodama.core.live.LiveSettings;
import io.kodama.core.permissions.PermissionSettings;
import io.kodama.core.rules.BackendSettings;
import io.kodama.core.store.CassandraSettings;
import io.kodama.core.uploads.UploadSettings;
import io.kodama.core.worker.WorkerSettings;
import io.kodama.feature.attachments.AttachmentSettings;
import io.kodama.feature.calls.CallSettings;
import io.kodama.feature.health.HealthSettings;
import io.kodama.feature.linkpreviews.BlockImageSettings;
import io.kodama.feature.mcp.McpSettings;
import io.kodama.feature.notifications.push.PushSettings;
import io.kodama.feature.search.SearchSettings;
import io.kodama.feature.signin.policy.SignInPolicySettings;
import io.kodama.feature.streams.StreamSettings;
import io.kodama.platform.blob.s3.S3Settings;
import io.kodama.platform.config.AuthSettings;
import io.kodama.platform.config.ConfigSources;
import io.kodama.platform.config.GatewaySettings;
import io.kodama.platform.config.HttpSettings;
import io.kodama.platform.config.LimitSettings;
import io.kodama.platform.config.ProcessSettings;
import io.kodama.platform.config.ServiceSettings;
import io.kodama.platform.config.Setting;
import io.kodama.platform.config.SettingsSection;
import io.kodama.platform.config.TeamSettings;
import io.kodama.platform.http.NetworkSettings;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.outbound.OutboundSettings;
import io.kodama.platform.preflight.PreflightSettings;
import io.kodama.platform.telemetry.LogSettings;
import io.kodama.platform.tls.TrustSettings;
import java.util.List;
import java.util.stream.Stream;

/** All settings, in the order of the reference. A feature adds its own to {@link Features}. */
public final class SettingsCatalog {

  private static final List<SettingsSection> SECTIONS =
      Stream.concat(
              Stream.<SettingsSection>of(
                  ProcessSettings.SECTION,
                  AttachmentSettings.HEIF_DECODERS,
                  SearchSettings.GROUP,
                  AttachmentSettings.REMOVED_TTL,
                  UploadSettings.GROUP,
                  BackendSettings.GROUP,
                  LogSettings.LEVEL,
                  LogSettings.AUDIT,
                  ProcessSettings.TELEMETRY,
                  HealthSettings.GROUP,
                  BackupSettings.GROUP,
                  S3Settings.GROUP,
                  HttpSettings.SECTION,
                  NetworkSettings.GROUP,
                  ServiceSettings.SECTION,
                  PreflightSettings.IGNORED,
                  QueuePolicySettings.GROUP,
                  CassandraSettings.GROUP,
                  IngestSettings.GROUP,
                  WorkerSettings.GROUP,
                  GatewaySettings.SECTION,
                  RebalanceSettings.GROUP,
                  LiveSettings.GROUP,
                  StreamSettings.GROUP,
                  BlockImageSettings.GROUP,
                  McpSettings.GROUP,
                  CallSettings.GROUP,
                  PushSettings.GROUP,
                  OutboundSettings.ALLOWED_NETWORKS,
                  OutboundSettings.PROXY,
                  TrustSettings.GROUP,
                  AuthSettings.SECTION,
                  SignInPolicySettings.GROUP,
                  ApiKeySettings.MAX_LIFETIME,
                  LimitSettings.SECTION,
                  MailSettings.GROUP,
                  TeamSettings.SECTION,
                  TeamSettings.LINK_PREVIEWS,
                  PermissionSettings.GROUP),
              Features.SETTINGS.stream())
          .toList();

  private SettingsCatalog() {}

  /** Returns a loader for these settings that has only the defaults so far. */
  public static ConfigSources sources() {
    return new ConfigSources(SECTIONS);
  }

  /** Returns all settings except those of repeated groups. */
  public static List<Setting<?>> all() {
    return SECTIONS.stream().<Setting<?>>flatMap(section -> section.settings().stream()).toList();
  }
}
