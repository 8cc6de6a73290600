/**
 * TCP proxies that inject network faults. Each port of a node has its own proxy, which can delay,
 * slow down, block or reset connections by link and direction.
 */
@NullMarked
package io.hadron.harness.proxy;

import org.jspecify.annotations.NullMarked;
