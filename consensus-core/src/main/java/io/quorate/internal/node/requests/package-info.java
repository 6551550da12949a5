/** Admits commands and reads, and appends, forwards or holds them. Begin with {@code Ingress}. */
package io.quorate.internal.node.requests;
