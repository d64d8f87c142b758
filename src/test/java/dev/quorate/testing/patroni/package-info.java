/** Real Patroni with PostgreSQL on loopback, as an application whose data depends on what happens to etcd. */
@NullMarked
package dev.quorate.testing.patroni;

import org.jspecify.annotations.NullMarked;
