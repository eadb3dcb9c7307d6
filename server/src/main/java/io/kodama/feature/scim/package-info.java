/**
 * Provisioning of users and groups with SCIM 2.0 (RFC 7643 and 7644). Resources are JSON trees that
 * {@code ScimSchema} describes. PUT and PATCH are both edits of the current tree, which a store
 * applies under a row lock.
 */
@NullMarked
package io.kodama.feature.scim;

import org.jspecify.annotations.NullMarked;
