package io.kodama.feature.invitations;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.platform.db.Sql;
import java.util.List;

/** Invitation links. */
public record InvitationsFeature(CoreServices core) implements Feature {

  public InvitationService service() {
    return new InvitationService(new InviteStore(core.database()), core.ids(), core.clock());
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new InvitationRoutes(
            service(), core.teamSettings(), api.access(), api.membershipPublisher(), api.urls()));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(InviteStore.ERASE_USER);
  }
}
