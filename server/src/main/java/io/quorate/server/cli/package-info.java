/** Arguments as they were typed, answers as text or JSON, and the codes of failures. */
@Internal
package io.quorate.server.cli;

import io.quorate.Internal;
