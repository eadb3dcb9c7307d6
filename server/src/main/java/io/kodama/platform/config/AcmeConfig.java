package io.kodama.platform.config;

import java.net.URI;

/**
 * Automatic certificates through ACME.
 *
 * @param domain the certificate's domain name
 * @param email the contact address of the ACME account; may be empty
 * @param directory the certificate authority's directory URL
 * @param port the local port for domain validation; externally it is always 80
 */
public record AcmeConfig(String domain, String email, URI directory, int port) {}
