/** Internal: records the history of clients of a real cluster under faults, and checks it. */
package io.quorate.tools.history;
