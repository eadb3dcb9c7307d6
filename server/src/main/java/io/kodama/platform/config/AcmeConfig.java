package io.kodama.platform.config;

import java.net.URI;

/**
 * Who gives this server its certificate.
 *
 * @param domain the name that it is for
 * @param email the contact address of the ACME account; may be empty
 * @param directory the authority's address
 * @param port where it looks whether the name is ours; from outside that is always 80
 */
public record AcmeConfig(String domain, String email, URI directory, int port) {}
