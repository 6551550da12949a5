/** What all actions of {@code quorate client} share: their base class and their connections. */
@Internal
package io.quorate.server.client;

import io.quorate.Internal;
