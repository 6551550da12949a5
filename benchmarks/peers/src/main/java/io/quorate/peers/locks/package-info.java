/** {@code quorate peers locks}: how soon a lock changes hands, and what idle clients cost. */
package io.quorate.peers.locks;
