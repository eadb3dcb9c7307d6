package io.kodama.e2e;

import io.kodama.CurrentCluster;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

@Tag("system")
@Tag("cluster")
@Order(CurrentCluster.INTACT)
@Requires({Program.NGINX, Program.POSTGRESQL, Program.RABBITMQ, Program.REDIS})
class ClusterModerationIT extends ModerationContractTest {
  ClusterModerationIT(Deployment.Cluster deployment) {
    super(deployment, deployment.parts().apiUrls().stream().map(URI::create).toList());
  }
}
