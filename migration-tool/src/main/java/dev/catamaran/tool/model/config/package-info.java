/** What Nacos keeps in its config database: configs, betas, namespaces and users. */
@NullMarked
package dev.catamaran.tool.model.config;

import org.jspecify.annotations.NullMarked;
