package io.kodama.e2e;

/** Tests the user lifecycle on an embedded server. */
class EmbeddedUserLifecycleIT extends UserLifecycleContractTest {

  EmbeddedUserLifecycleIT(Deployment.Embedded deployment) {
    super(deployment);
  }
}
