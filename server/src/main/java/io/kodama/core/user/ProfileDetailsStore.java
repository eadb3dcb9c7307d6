package io.kodama.core.user;

import io.kodama.core.audit.AuditEvent;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileDetails.Source;
import io.kodama.core.store.ProfileDetails.Value;
import io.kodama.core.store.ProfileField;
import io.kodama.core.store.StoreEvent;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reads and writes job titles, departments and phone numbers in the caller's transaction. */
public record ProfileDetailsStore(Connection connection) {

  private static final Sql LOCK_USERS = Sql.of("lock_users");
  private static final Sql FIND_DETAILS = Sql.of("find_details");
  private static final Sql SAVE_DETAILS = Sql.of("save_details");

  private record Row(UserId user, ProfileDetails details) {

    @Nullable String source(ProfileField field) {
      Source source = details.source(field);
      return source == null ? null : SqlValues.toColumnValue(source);
    }

    @Nullable String searchKey() {
      String title = Objects.requireNonNullElse(details.text(ProfileField.JOB_TITLE), "");
      String department = Objects.requireNonNullElse(details.text(ProfileField.DEPARTMENT), "");
      return (title + department).isEmpty() ? null : NameSearchKey.of(title, department);
    }
  }

  /** Reads the columns of the SQL fragment {@code profile_details}. */
  public static ProfileDetails read(ResultSet row) throws SQLException {
    Map<ProfileField, Value> values = new EnumMap<>(ProfileField.class);
    put(values, ProfileField.JOB_TITLE, row, "job_title", "job_title_source");
    put(values, ProfileField.DEPARTMENT, row, "department", "department_source");
    put(values, ProfileField.PHONE, row, "phone", "phone_source");
    return values.isEmpty() ? ProfileDetails.EMPTY : new ProfileDetails(values);
  }

  private static void put(
      Map<ProfileField, Value> values,
      ProfileField field,
      ResultSet row,
      String textColumn,
      String sourceColumn)
      throws SQLException {
    String text = row.getString(textColumn);
    if (text != null) {
      String source = row.getString(sourceColumn);
      values.put(
          field,
          new Value(text, source == null ? null : Source.valueOf(source.toUpperCase(Locale.ROOT))));
    }
  }

  /** Adds the names of changed fields to an event. The values stay out of the audit log. */
  public static AuditEvent withChanges(AuditEvent event, List<ProfileField> fields) {
    AuditEvent result = event;
    for (ProfileField field : fields) {
      result = result.changed(field.key());
    }
    return result;
  }

  /** Applies {@link ProfileDetails#edit}, and returns the fields that changed. */
  public List<ProfileField> edit(UserId user, Map<ProfileField, String> changes)
      throws SQLException {
    return changes.isEmpty()
        ? List.of()
        : change(List.of(user), (_, details) -> details.edit(changes))
            .getOrDefault(user, List.of());
  }

  /** Applies {@link ProfileDetails#sync}, and returns the fields that changed for each user. */
  public Map<UserId, List<ProfileField>> sync(
      Source source, Map<UserId, Map<ProfileField, String>> texts) throws SQLException {
    return change(
        texts.keySet(),
        (user, details) -> details.sync(source, texts.getOrDefault(user, Map.of())));
  }

  /** Skips deleted users, and writes only the profiles that change. */
  Map<UserId, List<ProfileField>> change(
      Collection<UserId> users, BiFunction<UserId, ProfileDetails, ProfileDetails> change)
      throws SQLException {
    List<UserId> locked =
        LOCK_USERS
            .on(connection)
            .setLongs("user_ids", users, UserId::value)
            .all(row -> new UserId(row.getLong(1)));
    Map<UserId, ProfileDetails> stored = find(locked);
    Map<UserId, List<ProfileField>> differences = new HashMap<>();
    List<Row> rows = new ArrayList<>();
    for (UserId user : locked) {
      ProfileDetails before = stored.getOrDefault(user, ProfileDetails.EMPTY);
      ProfileDetails after = change.apply(user, before);
      if (!after.equals(before)) {
        rows.add(new Row(user, after));
        differences.put(user, before.differences(after));
      }
    }
    if (!rows.isEmpty()) {
      save(rows);
    }
    return differences;
  }

  private Map<UserId, ProfileDetails> find(List<UserId> users) throws SQLException {
    return FIND_DETAILS
        .on(connection)
        .setLongs("user_ids", users, UserId::value)
        .toMap(row -> new UserId(row.getLong("user_id")), ProfileDetailsStore::read);
  }

  private void save(List<Row> rows) throws SQLException {
    SAVE_DETAILS
        .on(connection)
        .setLongs("user_ids", rows, row -> row.user().value())
        .setTexts("job_titles", rows, row -> row.details().text(ProfileField.JOB_TITLE))
        .setTexts("departments", rows, row -> row.details().text(ProfileField.DEPARTMENT))
        .setTexts("phones", rows, row -> row.details().text(ProfileField.PHONE))
        .setTexts("job_title_sources", rows, row -> row.source(ProfileField.JOB_TITLE))
        .setTexts("department_sources", rows, row -> row.source(ProfileField.DEPARTMENT))
        .setTexts("phone_sources", rows, row -> row.source(ProfileField.PHONE))
        .setTexts("job_keys", rows, Row::searchKey)
        .update();
    new StoreEvent.UsersChanged(rows.stream().map(Row::user).toList()).publish(connection);
  }
}
