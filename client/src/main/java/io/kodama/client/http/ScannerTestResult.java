package io.kodama.client.http;

/**
 * The result of a test of the virus scanner.
 *
 * @param detail what failed and what to check; empty on success
 * @param reportsLimits whether clamd reports files that exceed its limits, instead of passing them
 */
public record ScannerTestResult(boolean ok, String detail, boolean reportsLimits) {}
