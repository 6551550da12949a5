/** What all actions of {@code quorate client} share: their base class and their connections. */
package io.quorate.server.client;
