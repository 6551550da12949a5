/** Arguments as they were typed, answers as text or JSON, and the codes of failures. */
package io.quorate.server.cli;
