/** What Quorate's own services and channels share with the client. */
package io.quorate.internal.calls;
