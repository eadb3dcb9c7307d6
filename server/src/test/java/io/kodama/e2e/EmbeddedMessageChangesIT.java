package io.kodama.e2e;

/** Tests message changes on an embedded server. */
class EmbeddedMessageChangesIT extends MessageChangesContractTest {

  EmbeddedMessageChangesIT(Deployment.Embedded deployment) {
    super(deployment);
  }
}
