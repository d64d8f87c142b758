/**
 * The machine the console runs on, as a host. Instead of systemd, a supervisor starts processes that outlive the console, and
 * finds them again. Each process writes a file before it executes the service, with its process id and what is needed to
 * recognise a reused id. So no process is lost, even if the console is killed at any moment.
 */
@NullMarked
package dev.quorate.adapter.remote.local;

import org.jspecify.annotations.NullMarked;
