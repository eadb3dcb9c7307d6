package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonGenerator;
import io.kodama.core.store.Profile;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.store.Profile.WorkingHours;
import io.kodama.core.store.ProfileField;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.List;

/** The single JSON representation of a user profile, for frames and REST responses. */
public final class ProfileJson {

  /** The URL prefix of avatars, followed by the avatar id. */
  private static final String AVATAR_URL_PREFIX = "/api/v1/pictures/";

  /** The phone number is not among them, because guests receive the same JSON. */
  private static final List<ProfileField> PUBLIC_FIELDS =
      List.of(ProfileField.JOB_TITLE, ProfileField.DEPARTMENT);

  private ProfileJson() {}

  /** Writes the fields that are set into the current user object. */
  public static void writeFields(JsonGenerator json, Profile profile) throws IOException {
    if (profile.bot()) {
      json.writeBooleanField("bot", true);
    }
    if (profile.guest()) {
      json.writeBooleanField("guest", true);
    }
    if (profile.deactivated()) {
      json.writeBooleanField("deactivated", true);
    }
    if (profile.reading() != null) {
      json.writeStringField("reading", profile.reading());
    }
    for (ProfileField field : PUBLIC_FIELDS) {
      String text = profile.details().text(field);
      if (text != null) {
        json.writeStringField(field.key(), text);
      }
    }
    if (profile.pictureId() != null) {
      json.writeStringField("picture_url", AVATAR_URL_PREFIX + profile.pictureId());
    }
    if (profile.status() != null) {
      write(json, profile.status());
    }
    if (profile.workingHours() != null) {
      write(json, profile.workingHours());
    }
  }

  private static void write(JsonGenerator json, Status status) throws IOException {
    json.writeObjectFieldStart("status");
    if (status.emoji() != null) {
      json.writeStringField("emoji", status.emoji());
    }
    if (status.text() != null) {
      json.writeStringField("text", status.text());
    }
    if (status.until() != null) {
      json.writeStringField("until", Timestamps.format(status.until()));
    }
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, WorkingHours hours) throws IOException {
    json.writeObjectFieldStart("working_hours");
    json.writeArrayFieldStart("days");
    for (DayOfWeek day : hours.days().stream().sorted().toList()) {
      json.writeNumber(day.getValue());
    }
    json.writeEndArray();
    json.writeStringField("from", hours.from().toString());
    json.writeStringField("to", hours.to().toString());
    json.writeStringField("time_zone", hours.zone().getId());
    json.writeEndObject();
  }
}
