/**
 * The whole upgrade on supplied Nacos servers, with applications running. The shell ({@link
 * dev.catamaran.it.upgrade.UpgradeRun}) records what happened, and pure judges read the {@link
 * dev.catamaran.history.instances.Recording}.
 */
@NullMarked
package dev.catamaran.it.upgrade;

import org.jspecify.annotations.NullMarked;
