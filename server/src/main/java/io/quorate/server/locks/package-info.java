/** The actions on locks and sessions, and the guard of a command that runs under a lock. */
@Internal
package io.quorate.server.locks;

import io.quorate.Internal;
