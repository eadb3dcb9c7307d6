package io.kodama.e2e;

/** Tests the guarantees on an embedded server. */
class EmbeddedGuaranteesIT extends GuaranteesContractTest {

  EmbeddedGuaranteesIT(Deployment.Embedded deployment) {
    super(deployment);
  }
}
