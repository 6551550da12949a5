/** Functions of Linux that the JDK does not offer, for JVMs that can call them. */
@Internal
package io.quorate.linux;

import io.quorate.Internal;
