/**
 * A client for the whole HTTP API. Start with {@link io.kodama.api.KodamaApiClient}.
 *
 * <p>The build generates the subpackages from {@code docs/openapi.yaml}: {@code operations} has a
 * class for each tag, {@code model} a class for each schema, and {@code base} their shared code.
 */
@NullMarked
package io.kodama.api;

import org.jspecify.annotations.NullMarked;
