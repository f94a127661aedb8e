/** What an upgrade or a rollback changes in the home of a stopped server. */
@NullMarked
package dev.catamaran.tool.upgrade.home;

import org.jspecify.annotations.NullMarked;
