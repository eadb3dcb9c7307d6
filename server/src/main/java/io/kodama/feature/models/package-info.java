/**
 * The connection to the operator's OpenAI-compatible endpoint, for translations, summaries and
 * transcripts.
 *
 * <p>A route gets a model from {@link io.kodama.feature.models.Models}, which checks access. It
 * passes its work to {@link io.kodama.feature.models.ModelResults}, which caches results and queues
 * the rest. It then waits briefly, and responds with "pending" if the work is not done.
 */
@NullMarked
package io.kodama.feature.models;

import org.jspecify.annotations.NullMarked;
