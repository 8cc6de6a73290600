/** Publishing, subscribing and asking on topics. Not part of the API. */
@NullMarked
package io.hadron.client.internal.topic;

import org.jspecify.annotations.NullMarked;
