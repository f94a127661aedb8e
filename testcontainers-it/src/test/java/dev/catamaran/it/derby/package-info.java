/** The move of a Nacos cluster from embedded Derby to MySQL. */
package dev.catamaran.it.derby;
