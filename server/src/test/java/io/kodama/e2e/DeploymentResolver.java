package io.kodama.e2e;

import io.kodama.CurrentCluster;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Injects the running deployment that a test class declares in its constructor. All classes of a
 * run share one deployment of each kind, because a cluster takes longer to start than most tests
 * take to run. It stops at the end of the run or when the JVM exits.
 */
final class DeploymentResolver implements ParameterResolver {

  private static final Namespace NAMESPACE = Namespace.create(DeploymentResolver.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == Deployment.Cluster.class || type == Deployment.Embedded.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    if (type == Deployment.Cluster.class) {
      return CurrentCluster.get(Deployment.Cluster.class, Deployment::cluster, Deployment::close);
    }
    return context
        .getRoot()
        .getStore(NAMESPACE)
        .computeIfAbsent(type, _ -> startEmbedded(), RunningDeployment.class)
        .deployment();
  }

  private static RunningDeployment startEmbedded() {
    try {
      // The default directory may be in memory, where a commit does not wait for the disk.
      Path folder = Files.createTempDirectory(Path.of("/var/tmp"), "kodama-e2e-");
      Deployment deployment = Deployment.embedded(folder);
      Thread atExit = Thread.ofPlatform().unstarted(deployment::close);
      Runtime.getRuntime().addShutdownHook(atExit);
      return new RunningDeployment(deployment, folder, atExit);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * @param atExit the shutdown hook that stops the deployment if the run is aborted
   */
  private record RunningDeployment(Deployment deployment, Path folder, Thread atExit)
      implements AutoCloseable {

    @Override
    public void close() throws IOException {
      deployment.close();
      Runtime.getRuntime().removeShutdownHook(atExit);
      FileTree.delete(folder);
    }
  }
}
