/** Does what operators ask for. */
package io.quorate.internal.node.admin;
