/** The YAML file that names a cluster's nodes and the operator's commands. */
@NullMarked
package dev.catamaran.tool.upgrade.file;

import org.jspecify.annotations.NullMarked;
