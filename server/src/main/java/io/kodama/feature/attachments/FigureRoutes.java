package io.kodama.feature.attachments;

import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.FileFigureStore.Figures;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports storage usage: the user's own, or the total for administrators. */
public final class FigureRoutes implements Routes {

  private final FileFigureStore figures;
  private final TeamRules rules;

  public FigureRoutes(FileFigureStore figures, TeamRules rules) {
    this.figures = figures;
    this.rules = rules;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/users/me/files", USER_READ, this::own),
        Endpoint.of("GET", "/admin/files", ADMIN_READ, this::all));
  }

  /**
   * @param quota the limit in bytes, or null if unlimited
   */
  record Stored(
      long filesCount,
      long filesBytes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long quota) {

    static Stored of(Figures figures, long quota) {
      return new Stored(figures.files(), figures.bytes(), quota == 0 ? null : quota);
    }
  }

  private Answer own(Call call) {
    return Answer.ok(Stored.of(figures.ofPerson(call.userId()), rules.now().fileQuotaPerPerson()));
  }

  private Answer all(Call call) {
    return Answer.ok(Stored.of(figures.all(), rules.now().fileQuota()));
  }
}
