/**
 * Upgrades of real Nacos servers. {@link dev.catamaran.it.upgrade.ScenarioIT} runs the table of
 * scenarios; the other tests each look at one part of an upgrade.
 */
package dev.catamaran.it.upgrade;
