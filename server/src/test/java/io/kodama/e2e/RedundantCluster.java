package io.kodama.e2e;

import io.kodama.CurrentCluster;
import io.kodama.local.LocalCluster;
import io.kodama.local.ServerProgram;

/** The highly available cluster that test classes share. Each starts the nodes that it needs. */
public record RedundantCluster(LocalCluster parts) {
  public static LocalCluster shared() {
    return CurrentCluster.get(
            RedundantCluster.class,
            folder ->
                new RedundantCluster(
                    LocalCluster.highlyAvailable(
                        folder, ServerProgram.underTest(), Deployment.SETTINGS)),
            cluster -> new Deployment.Cluster(cluster.parts()).close())
        .parts();
  }
}
