/** Remembers who has asked, and routes each reply there. */
package io.quorate.internal.node.replies;
