/** Makes a running plan look after the clients: it stops before their last way in goes, and when a member begins to refuse them. */
@NullMarked
package dev.quorate.change.clients;

import org.jspecify.annotations.NullMarked;
