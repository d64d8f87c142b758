/**
 * How a member is configured: {@link dev.quorate.model.nodeconfig.Setting} is one option of etcd with its three spellings,
 * {@link dev.quorate.model.nodeconfig.NodeSettings} are the options of one member, and a
 * {@link dev.quorate.model.nodeconfig.ConfigurationForm} writes them as a YAML file, an environment file or flags.
 *
 * <p>{@link dev.quorate.model.nodeconfig.ConfigurationReader} reads existing configurations, in any form or from the systemd unit
 * that starts etcd; {@link dev.quorate.model.nodeconfig.ConfigurationChecks} reports what is wrong with them.
 *
 * <p>A host must have only one form: with {@code --config-file} etcd silently ignores flags and environment variables.
 * Options that the version of etcd does not have are refused here, by name, because etcd would refuse to start. From
 * {@code adapter} this package uses only values.
 */
@NullMarked
package dev.quorate.model.nodeconfig;

import org.jspecify.annotations.NullMarked;
