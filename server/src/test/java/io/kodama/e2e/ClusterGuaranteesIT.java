package io.kodama.e2e;

import io.kodama.CurrentCluster;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** Tests the guarantees on a cluster, with the connections spread across gateways. */
@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.INTACT)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class ClusterGuaranteesIT extends GuaranteesContractTest {

  ClusterGuaranteesIT(Deployment.Cluster deployment) {
    super(deployment);
  }
}
