/** Nacos servers and clusters for an application's tests. */
package dev.catamaran.testcontainers;
