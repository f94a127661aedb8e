/** What the verbs share: logins, exit codes, replies, signals and the journal's options. */
@NullMarked
package dev.catamaran.tool.command.common;

import org.jspecify.annotations.NullMarked;
