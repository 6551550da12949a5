/** The actions that show the state of a cluster: status, explain, counters and report. */
@Internal
package io.quorate.server.status;

import io.quorate.Internal;
