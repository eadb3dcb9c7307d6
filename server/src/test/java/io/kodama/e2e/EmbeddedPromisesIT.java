package io.kodama.e2e;

/** Tests the guarantees on an embedded server. */
class EmbeddedPromisesIT extends PromisesContractTest {

  EmbeddedPromisesIT(Deployment.Embedded deployment) {
    super(deployment);
  }
}
