@NullMarked
package io.hadron.control.node;

import org.jspecify.annotations.NullMarked;
