/** Tests the Helm chart on a real Kubernetes cluster. See docs/internals/kubernetes-testing.md. */
@NullMarked
package io.kodama.verify.kubernetes;

import org.jspecify.annotations.NullMarked;
