package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.SharedRows;
import io.kodama.core.audit.AuditAction;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Actor;
import io.kodama.docs.ServerConstants;
import io.kodama.platform.db.Sql;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Runs each feature's {@link AuditScenario}, and checks that every audited endpoint and Slack
 * method writes an entry. The writer itself asserts that an entry's action is declared.
 */
class AuditedOperationsIT {

  private static final Set<String> TESTED_ELSEWHERE = SharedRows.AUDITED_ELSEWHERE.map().keySet();

  private final ApiFixture api = ApiFixture.shared();

  @Test
  void shouldWriteAnEntryForEveryAuditedOperation() throws IOException {
    long start =
        api.database
            .query(Sql.parse("SELECT max(number) FROM audit_log"))
            .single(row -> row.getLong(1));

    Iterator<AuditScenario> scenarios = SharedRows.implementations(AuditScenario.class).iterator();
    while (scenarios.hasNext()) {
      scenarios.next().run();
    }

    Set<String> missing = new TreeSet<>();
    api.auditDeclarations()
        .forEach(
            (operation, declaration) -> {
              if (!declaration.actions().isEmpty() && !TESTED_ELSEWHERE.contains(operation)) {
                missing.add(operation);
              }
            });
    api.database
        .query(
            Sql.parse(
                "SELECT DISTINCT operation FROM audit_log WHERE number > :start AND operation IS NOT NULL"))
        .set("start", start)
        .all(row -> row.getString(1))
        .forEach(missing::remove);
    assertThat(missing)
        .as("audited operations that wrote no entry; call a new one in its feature's AuditScenario")
        .isEmpty();
  }

  @Test
  void shouldFilterTheLogByEveryAction() {
    assertThat(ServerConstants.ofType(AuditAction.class))
        .as("actions that are missing from Feature.auditActions")
        .filteredOn(action -> api.admin().get("/admin/audit?action=" + action.id()).status() != 200)
        .isEmpty();
  }

  @Test
  void shouldRejectWritingEndpointWithoutDeclaration() {
    Routes routes =
        () -> List.of(Endpoint.unauthenticated("PUT", "/note", _ -> ApiResponse.noContent()));

    assertThatThrownBy(routes::auditDeclarations).hasMessageStartingWith("PUT /note must declare");
  }

  @Test
  void shouldFailOnUndeclaredAction() {
    ApiUser ann = api.createUser();
    AuditScope scope = new AuditScope("PUT /note", Exemption.PERSONAL, () -> Actor.OPERATOR);

    assertThatThrownBy(() -> scope.call(() -> api.createGroup(ann)))
        .hasMessageContaining("does not declare ROOM_CREATED");
  }
}
