/** Configs, namespaces and users, read from and carried between Nacos servers. */
package dev.catamaran.it.config;
