package io.kodama.e2e;

/** Tests the user lifecycle on an embedded server. */
class EmbeddedPeopleIT extends PeopleContractTest {

  EmbeddedPeopleIT(Deployment.Embedded deployment) {
    super(deployment);
  }
}
