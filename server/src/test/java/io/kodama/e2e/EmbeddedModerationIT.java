package io.kodama.e2e;

import java.util.List;

class EmbeddedModerationIT extends ModerationContractTest {
  EmbeddedModerationIT(Deployment.Embedded deployment) {
    super(deployment, List.of(deployment.api()));
  }
}
