/**
 * Steps that check or change a host: packages, binaries, users, directories, files, firewall. Each step does one thing, which
 * its title names.
 */
@NullMarked
package dev.quorate.change.step.host;

import org.jspecify.annotations.NullMarked;
