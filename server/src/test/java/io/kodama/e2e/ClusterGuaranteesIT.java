package io.kodama.e2e;

import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** Tests the guarantees on a cluster, with the connections spread across gateways. */
@Tag("system")
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
@Order(DeploymentResolver.SHARED_CLUSTER)
class ClusterGuaranteesIT extends GuaranteesContractTest {

  ClusterGuaranteesIT(Deployment.Cluster deployment) {
    super(deployment);
  }
}
