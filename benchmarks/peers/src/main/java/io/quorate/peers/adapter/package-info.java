/** What the adapters of the compared systems implement and share. It names none of them. */
package io.quorate.peers.adapter;
