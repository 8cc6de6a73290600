/**
 * What released versions promised to scripts, configurations and other nodes, held against today's
 * code. The promise itself is a text file, {@code tests/rules/released/interface.txt}.
 */
@NullMarked
package io.hadron.rules.released;

import org.jspecify.annotations.NullMarked;
