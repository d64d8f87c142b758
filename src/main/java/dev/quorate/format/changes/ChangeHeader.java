package dev.quorate.format.changes;

/**
 * The beginning of a change file.
 *
 * @param name of the file, so that one that was renamed or overwritten with another is noticed
 * @param cluster its name
 * @param agent the machine and the home directory of the process that writes the file
 * @param snapshot name of the newest snapshot of the series when the file was begun
 * @param gap why the series does not continue the one before; empty for the first
 */
public record ChangeHeader(String name, String cluster, long clusterId, String agent, String snapshot, String gap) {}
