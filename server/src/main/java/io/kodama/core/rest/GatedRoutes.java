package io.kodama.core.rest;

import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.GatedFeature;
import java.util.Map;

/** The operations that are rejected as a whole until all processes are upgraded. */
public final class GatedRoutes {

  /** The key is {@link Endpoint#name}. The path of a mounted protocol includes its base. */
  public static final Map<String, GatedFeature> FEATURES =
      Map.ofEntries(
          Map.entry("POST /rooms/:room_id/streams", GatedFeature.STREAMS),
          Map.entry("POST /rooms/:room_id/messages/:seq/actions", GatedFeature.SLACK_APPS),
          Map.entry("POST /rooms/:room_id/ephemeral-messages/actions", GatedFeature.SLACK_APPS),
          Map.entry("POST /bots/:user_id/shortcuts", GatedFeature.SLACK_APPS),
          Map.entry("POST /scheduled", GatedFeature.SCHEDULED_MESSAGES),
          Map.entry("PUT /users/me/email", GatedFeature.EMAIL_CHANGES),
          Map.entry("POST /users/me/email/verify", GatedFeature.EMAIL_CHANGES),
          Map.entry("PUT /drafts", GatedFeature.DRAFTS),
          Map.entry("POST /views/:view_id/actions", GatedFeature.SLACK_APPS),
          Map.entry("POST /views/:view_id/submit", GatedFeature.SLACK_APPS),
          Map.entry("POST /views/:view_id/close", GatedFeature.SLACK_APPS),
          Map.entry("POST /bots/:user_id/home", GatedFeature.SLACK_APPS),
          Map.entry("POST /rooms/:room_id/call", GatedFeature.CALLS),
          Map.entry("GET /slack/api/:method", GatedFeature.SLACK_BOTS),
          Map.entry("POST /slack/api/:method", GatedFeature.SLACK_BOTS),
          Map.entry("POST /auth/consents/:request", GatedFeature.OAUTH),
          Map.entry("PUT /users/me/notifications/keywords", GatedFeature.NOTIFICATION_OPTIONS),
          Map.entry("PUT /users/me/notifications/pause", GatedFeature.NOTIFICATION_OPTIONS),
          Map.entry("DELETE /users/me/notifications/pause", GatedFeature.NOTIFICATION_OPTIONS),
          Map.entry(
              "PUT /users/me/notifications/large-channels", GatedFeature.NOTIFICATION_OPTIONS),
          Map.entry("PUT /blocks/:user_id", GatedFeature.MODERATION),
          Map.entry("PUT /rooms/:room_id/bans/:user_id", GatedFeature.MODERATION),
          Map.entry(
              "DELETE /admin/users/:user_id/credentials/:credential_id",
              GatedFeature.CREDENTIAL_REVOCATION),
          Map.entry("PUT /admin/default-channels", GatedFeature.DEFAULT_CHANNELS),
          Map.entry("POST /admin/exports", GatedFeature.EXPORTS),
          Map.entry("PUT /rooms/:room_id/direct-members/:user_id", GatedFeature.MEMBERSHIP_SOURCES),
          Map.entry(
              "DELETE /rooms/:room_id/direct-members/:user_id", GatedFeature.MEMBERSHIP_SOURCES),
          Map.entry("DELETE /admin/holds/:hold_id", GatedFeature.HOLD_RELEASE),
          Map.entry("POST /admin/imports", GatedFeature.IMPORTS));

  private GatedRoutes() {}

  static Endpoint guard(String base, Endpoint endpoint, ClusterVersions versions) {
    GatedFeature feature = FEATURES.get(endpoint.method() + " " + base + endpoint.path());
    return feature == null
        ? endpoint
        : endpoint.withHandler(
            request -> {
              versions.require(feature);
              return endpoint.handler().handle(request);
            });
  }
}
