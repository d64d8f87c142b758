/**
 * Snapshots that are made from a member's files, after generated crashes and damage.
 *
 * <ul>
 *   <li>{@link PowerCutIT} kills members under load, and restores what {@code snapshot copy} makes of their files.
 *   <li>{@link GeneratedDamageIT} damages the pages of a single member's database, restarts etcd on half of them, and lets real
 *       etcd serve the salvaged snapshot. Every difference from the writer's journal must lie within the stated loss. The
 *       writer also sends nested transactions, and retries writes that etcd has refused. 25 consecutive seeds share one
 *       history. The long tests also check the share of keys saved for each kind of damage, and let the database and the WAL go
 *       back separately. From seed 1500 on, they apply a {@link OnePageDamage} to each bucket, and also compare leases, users
 *       and roles.
 *   <li>{@link GeneratedMembersDamageIT} damages two or three members after a change of leader.
 * </ul>
 */
package dev.quorate.feature.rescue.snapshot.copies;
