/**
 * The settings of a node: their names, ranges and defaults, and how a file of them is
 * read.
 */
package io.quorate.internal.node.config;
