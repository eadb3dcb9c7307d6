package io.kodama.e2e;

/** Tests message changes on an embedded server. */
class EmbeddedChangesIT extends ChangesContractTest {

  EmbeddedChangesIT(Deployment.Embedded deployment) {
    super(deployment);
  }
}
