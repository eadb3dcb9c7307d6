package io.kodama.feature.compliance;

import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_READ;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ProfileStore.Person;
import io.kodama.model.UserId;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Exports a user's personal data as one archive, for the user or for an administrator. */
public final class ArchiveRoutes implements Routes {

  static final Map<String, String> HEADERS =
      Map.of("Content-Disposition", "attachment; filename=\"kodama.zip\"");

  private final AccountArchive archive;
  private final AuditStore audit;
  private final InstantSource clock;

  public ArchiveRoutes(AccountArchive archive, AuditStore audit, InstantSource clock) {
    this.archive = archive;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/archive", USER_READ, this::own),
        Endpoint.of("GET", "/admin/users/:user_id/archive", ADMIN_READ, this::ofSomebody));
  }

  private Answer own(Call call) {
    return answer(archive.person(call.userId()).orElseThrow(Problem::userDeleted));
  }

  private Answer ofSomebody(Call call) {
    UserId user = call.userInPath();
    Person person = archive.person(user).orElseThrow(() -> Problem.notFound("user"));
    audit.add(call.actor(), Action.DATA_EXPORTED, user.toString(), clock.instant());
    return answer(person);
  }

  private Answer answer(Person person) {
    return new Answer(
        200,
        new Answer.Stream(ArchiveFile.CONTENT_TYPE, out -> archive.write(person, out)),
        HEADERS);
  }
}
