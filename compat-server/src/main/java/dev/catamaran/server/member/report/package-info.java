/** The reports that servers exchange about themselves, and what this member learns from them. */
@NullMarked
package dev.catamaran.server.member.report;

import org.jspecify.annotations.NullMarked;
