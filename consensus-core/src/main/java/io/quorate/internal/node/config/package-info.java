/**
 * Internal: the settings of a node: their names, ranges and defaults, and how a file of them is
 * read.
 *
 * <p>Not for users; any release may change it.
 */
@Internal
package io.quorate.internal.node.config;

import io.quorate.Internal;
