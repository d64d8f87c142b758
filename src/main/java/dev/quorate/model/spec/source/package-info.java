/**
 * Reads members from the data of other tools: servers of Hetzner Cloud, hosts of an Ansible inventory, container manifests, a
 * plain table. Each reader returns the members it understands and reports what it left out, instead of refusing the whole text.
 *
 * <p>The cells of a table can be separated by commas, semicolons, tabs, vertical bars or spaces. Text that is copied from a web page
 * often has no-break spaces and characters without a width, so tables and inventories ignore them.
 */
@NullMarked
package dev.quorate.model.spec.source;

import org.jspecify.annotations.NullMarked;
