package io.kodama.verify.fault;

import io.kodama.local.LocalCluster;
import io.kodama.local.Part;
import io.kodama.verify.net.FakeClock;
import io.kodama.verify.net.Links;
import io.kodama.verify.net.Proxy;
import java.util.List;
import java.util.Optional;

/**
 * The environment that faults are injected into.
 *
 * @param phones the proxies that some clients connect through
 * @param clock empty if clocks cannot be skewed here
 * @param disk empty if the database's disk cannot be filled here
 */
public record Site(
    LocalCluster cluster,
    Links links,
    List<Proxy> phones,
    Optional<FakeClock> clock,
    Optional<SmallDisk> disk) {

  Part part(String name) {
    return cluster.part(name);
  }
}
