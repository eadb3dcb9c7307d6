package io.kodama.feature.users;

import static io.kodama.core.rest.Permission.ACCOUNTS_MANAGE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.feature.users.UserAdminStore.EmailStatus;
import io.kodama.feature.users.csv.ImportEncoding;
import io.kodama.feature.users.csv.UserList;
import io.kodama.feature.users.csv.UserList.Entry;
import io.kodama.feature.users.csv.UserList.Reason;
import io.kodama.feature.users.csv.UserList.Result;
import io.kodama.platform.http.ErrorReason;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Previews an uploaded list of users before any invitation is sent. */
record UserListRoutes(UserAdminService users, BooleanSupplier sendsEmail) implements Routes {

  private static final int MAX_BYTES = 1024 * 1024;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/people/preview", ACCOUNTS_MANAGE, this::preview)
            .notAudited(Exemption.READ_ONLY));
  }

  /**
   * @param encoding the character encoding used to read the list
   */
  record PreviewResponse(String encoding, List<EntryView> people) {}

  /**
   * @param line the line number in the file, from 1
   * @param leftOut why the entry must not be invited as a member; absent if it can be
   * @param guest true or absent
   * @param unknownStatus the cell that an administrator must review
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record EntryView(
      long line,
      String name,
      @Nullable String email,
      @Nullable String leftOut,
      @Nullable Boolean guest,
      @Nullable String unknownStatus) {}

  private ApiResponse preview(ApiRequest request) {
    byte[] file = request.body().getBytes();
    if (file.length > MAX_BYTES) {
      throw ApiException.invalid("The user list exceeds the maximum size of 1 MiB.");
    }
    return switch (UserList.parse(
        file, ImportEncoding.ofParameter(request.queryText("encoding")))) {
      case Result.Users(ImportEncoding encoding, List<Entry> entries) ->
          ApiResponse.ok(new PreviewResponse(encoding.wireName(), views(entries)));
      case Result.NotText(String reason) ->
          throw ApiException.invalid("The user list is unreadable: " + reason)
              .withReason(ErrorReason.ENCODING);
      case Result.NoHeading() ->
          throw ApiException.invalid(
              "The file has no header row with columns such as name and email.");
      case Result.TooMany() ->
          throw ApiException.invalid(
              "A user list can have at most %d users.".formatted(UserList.MAX_USERS));
    };
  }

  private List<EntryView> views(List<Entry> entries) {
    Map<String, EmailStatus> existingByEmail =
        users.findKnownEmails(
            entries.stream().flatMap(entry -> Stream.ofNullable(entry.email())).toList(),
            sendsEmail.getAsBoolean());
    return entries.stream().map(entry -> view(entry, existingByEmail)).toList();
  }

  private static EntryView view(Entry entry, Map<String, EmailStatus> existingByEmail) {
    String email = entry.email();
    EmailStatus existing =
        email == null ? null : existingByEmail.get(email.toLowerCase(Locale.ROOT));
    return new EntryView(
        entry.line(),
        entry.name(),
        email,
        leftOut(entry, existing),
        entry.isGuest() ? true : null,
        entry.unknownStatus());
  }

  /** The reasons that an administrator can overrule come last. */
  private static @Nullable String leftOut(Entry entry, @Nullable EmailStatus existing) {
    Reason reason = entry.leftOut();
    if (existing != null && (reason == null || reason == Reason.UNKNOWN_STATUS)) {
      return wireName(existing);
    }
    if (reason != null) {
      return wireName(reason);
    }
    return entry.isGuest() ? "guest" : null;
  }

  private static String wireName(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
