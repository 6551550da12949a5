/** Functions of Linux that the JDK does not offer, for JVMs that can call them. */
@Internal
package io.quorate.internal.os;

import io.quorate.Internal;
