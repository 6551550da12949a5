/** What a member is built from, besides its ports. */
package io.quorate.internal.node.parts;
