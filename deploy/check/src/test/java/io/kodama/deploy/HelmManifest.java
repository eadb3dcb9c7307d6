package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rendered objects of a release named kodama. */
record HelmManifest(JsonNode objects) {

  JsonNode object(String kind, String name) {
    return objects
        .valueStream()
        .filter(object -> object.path("kind").asText().matches(kind))
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("No " + kind + " named " + name));
  }

  JsonNode deployment(String role) {
    return object("Deployment", "kodama-" + role).path("spec");
  }

  /** Returns the pod spec of a role, a job or the test. */
  JsonNode pod(String component) {
    JsonNode spec = object("Deployment|Job|Pod", "kodama-" + component).path("spec");
    return spec.has("template") ? spec.at("/template/spec") : spec;
  }

  JsonNode container(String component) {
    return pod(component).at("/containers/0");
  }

  /** Returns the variables in order, with a reference as NAME/KEY. Fails on a duplicate. */
  Map<String, String> environment(String component) {
    Map<String, String> variables = new LinkedHashMap<>();
    for (JsonNode variable : container(component).path("env")) {
      String name = variable.path("name").asText();
      JsonNode secret = variable.at("/valueFrom/secretKeyRef");
      assertThat(variables).doesNotContainKey(name);
      variables.put(
          name,
          variable.has("value")
              ? variable.path("value").textValue()
              : secret.path("name").asText() + "/" + secret.path("key").asText());
    }
    return variables;
  }

  /** Returns the egress rules of all policies that select the component. */
  List<JsonNode> egress(String component) {
    return objects
        .valueStream()
        .filter(
            object ->
                object
                    .at("/spec/podSelector/matchLabels")
                    .path("app.kubernetes.io/component")
                    .asText(component)
                    .equals(component))
        .flatMap(policy -> policy.at("/spec/egress").valueStream())
        .toList();
  }

  /** Returns the ports that the component can reach on any address. */
  List<Integer> openPorts(String component) {
    List<JsonNode> rules = egress(component).stream().filter(rule -> !rule.has("to")).toList();
    assertThat(rules)
        .as("A rule without ports allows all")
        .noneMatch(rule -> rule.path("ports").isEmpty());
    return rules.stream()
        .flatMap(rule -> rule.findValues("port").stream())
        .map(JsonNode::intValue)
        .toList();
  }
}
