/**
 * A systemd timer on a member's host that saves snapshots without the console: the steps that install and remove it, and
 * its status.
 *
 * <p>The timer runs a shell script with the host's own etcdctl, so hosts need no Java. Uploads are left to rclone, which
 * supports S3 and most other storage. The host is the only record of a schedule, so every console sees the same.
 *
 * <p>A continuous backup is a service on one host. It needs Quorate itself there, which comes as a package with its own runtime.
 */
@NullMarked
package dev.quorate.change.schedule;

import org.jspecify.annotations.NullMarked;
