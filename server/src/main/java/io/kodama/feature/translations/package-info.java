/**
 * Translates messages for their readers with the connected language model. Nothing is stored.
 *
 * <p>{@code TranslationRoutes} checks access and loads the messages. For each text, {@code
 * MaskedText} replaces what must not change with placeholders, and {@code TextTranslator} calls the
 * model. The answer is untrusted: it is discarded unless {@code Numbers} and {@code Literals} find
 * the same values in it as in the original.
 */
@NullMarked
package io.kodama.feature.translations;

import org.jspecify.annotations.NullMarked;
