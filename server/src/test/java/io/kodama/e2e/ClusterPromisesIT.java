package io.kodama.e2e;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** The promises of a cluster, with each connection on a gateway of its own as far as possible. */
@Tag("system")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
@Order(Deployments.SHARED_CLUSTER)
class ClusterPromisesIT extends PromisesContractTest {

  ClusterPromisesIT(Deployment.Cluster deployment) {
    super(deployment);
  }
}
