/**
 * Generated failures of continuous backups. A seed gives a {@link BackupScenario}; a {@link BackupRun} applies its events to a {@link
 * SourceCluster}, a {@link BackupAgent} and a {@link Destination}; {@link BackupRules} judges the result by what jetcd has read.
 *
 * <p>{@link GeneratedBackupsIT} runs the seeds. A seed picks a release of etcd, a directory or a real S3 server (plain, or
 * behind rclone's {@code crypt} or {@code compress}), and four to seven events. Half of the clusters begin with a restore that
 * raises the revision. jetcd reads all keys after every change. {@code target/backups/} has the transcripts.
 *
 * <p>Seeds in which a directory is full or append-only need root. Only S3 can be made slow, by a proxy that delays each
 * request.
 */
package dev.quorate.feature.rescue.backups;
