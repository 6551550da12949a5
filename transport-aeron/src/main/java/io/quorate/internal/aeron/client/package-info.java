/**
 * Internal: a client's connections to the members.
 */
@Internal
package io.quorate.internal.aeron.client;

import io.quorate.Internal;
