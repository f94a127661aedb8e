/** Kubernetes's objects, their names and its exec protocol, without any knowledge of a step. */
@NullMarked
package dev.catamaran.tool.upgrade.kubernetes.api;

import org.jspecify.annotations.NullMarked;
