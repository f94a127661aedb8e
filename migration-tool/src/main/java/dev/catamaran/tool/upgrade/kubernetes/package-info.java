/**
 * The platform {@code kubernetes}. {@link dev.catamaran.tool.upgrade.kubernetes.JobLauncher} starts
 * the driver as a Job through kubectl. There {@link
 * dev.catamaran.tool.upgrade.kubernetes.KubernetesPlatform} calls the API server.
 */
@NullMarked
package dev.catamaran.tool.upgrade.kubernetes;

import org.jspecify.annotations.NullMarked;
