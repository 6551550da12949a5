/** Which operating system this is, and the functions of Linux that the JDK does not offer. */
package io.quorate.internal.os;
