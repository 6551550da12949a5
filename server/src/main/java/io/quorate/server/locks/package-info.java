/** The actions on locks and sessions, and the guard of a command that runs under a lock. */
package io.quorate.server.locks;
