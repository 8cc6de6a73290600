/** Rules for the whole tree: pages, packages and sources are held against the code. */
@NullMarked
package io.hadron.rules;

import org.jspecify.annotations.NullMarked;
