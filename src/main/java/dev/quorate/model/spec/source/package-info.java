/**
 * Reads members from the data of other tools: servers of Hetzner Cloud, hosts of an Ansible inventory, container manifests, a
 * plain table. Each reader returns the members it understands and reports what it left out, instead of refusing the whole text.
 */
@NullMarked
package dev.quorate.model.spec.source;

import org.jspecify.annotations.NullMarked;
