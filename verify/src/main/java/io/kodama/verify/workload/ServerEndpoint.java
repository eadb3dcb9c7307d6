package io.kodama.verify.workload;

import java.net.URI;

/**
 * An endpoint for reaching the server: a gateway, Nginx, or a simulated network in front of it.
 *
 * @param only whether a device that uses it has no fallback, like a phone with a single network
 */
public record ServerEndpoint(String name, URI uri, boolean only) {}
