/**
 * Generated disasters. A seed gives a {@link Scenario}; an {@link Incident} applies its faults to a cluster on a {@link Site} while
 * {@link Clients} write and watch; an {@link Operator} follows {@code recover} literally; {@link Rules} judges the result.
 *
 * <p>A seed picks a release of etcd, 1, 3 or 5 members, a layout, a login and one to three faults. A change to {@link Scenario}
 * gives all seeds other scenarios. The operator reads only the typed fields of the JSON output, so messages can be reworded
 * freely.
 *
 * <ul>
 *   <li>{@link GeneratedDisastersIT} uses processes on loopback: crashes, damaged files, lost hosts, expired certificates, a
 *       mistyped setting, a learner, a hash that times out.
 *   <li>{@link UnfinishedChangesIT} kills or pauses an operation, and lets an event follow. From seed 1000000 on, a colleague
 *       takes over instead, with an empty state directory or a stale copy. After the rescue, the operation is finished or
 *       abandoned.
 *   <li>{@link ClusterHistoriesIT} keeps one cluster, with TLS and authentication, through ten such operations by a {@link Team}
 *       of three. Further events are an unapplied edit and excluded hosts that return. The operator also follows the advice
 *       that comes after a repair. {@code -Depisodes=1-3,7} runs a part of the history.
 *   <li>{@link GeneratedDisastersOnHostsIT} adds blocked and one-way peer ports, names that do not resolve, full disks, wrong
 *       clocks and a wrong file owner.
 *   <li>{@link GeneratedDisastersInContainersIT} uses Compose or Podman, without TLS and without the faults that only a new
 *       container definition repairs.
 *   <li>{@link GeneratedDisastersInStatefulSetsIT} uses the pods of a Helm release: damaged files, lost volume claims, a
 *       learner, a killed repair.
 * </ul>
 *
 * <p>A cause that is stated as a fact must have been injected. {@link StatedCauses} lists the faults that can produce each kind
 * of cause; add a new kind there. At the end, the test prints how often {@code recover} identified the injected faults.
 *
 * <p>The generator omits damage that cannot be detected. It changes a value in a database only if a majority is left to compare
 * with, and it truncates a WAL before the last writes. Two faults are simulated: a proxy withholds the request for a hash, and
 * a wrong clock changes only the output of {@code date}, because the test hosts share one kernel.
 *
 * <h2>Options</h2>
 *
 * <ul>
 *   <li>On processes, odd seeds let {@code recover --repair} run the commands, and answer its questions. {@code -Drepair=true}
 *       or {@code -Drepair=false} decides for all seeds.
 *   <li>On processes, a fifth of the seeds get a database so large that a recovery starts one member first. With
 *       {@code -Dlarge=1}, all do.
 *   <li>{@code target/disasters/} has each seed's faults, commands and output. {@code -Dscreens} adds the output at a terminal.
 * </ul>
 *
 * <h2>Generators that know no faults</h2>
 *
 * <p>{@link MechanicalDamageIT} reads from a running member which files, directories, ports and limits it uses, and damages
 * each in every way that applies. {@code recover} must state nothing false, not loop, not rebuild intact data, and name the
 * damage or quote etcd's error. {@code -Dseed=1-4} chooses the cluster, and {@code -Ddamage=PATTERN} the damage.
 *
 * <p>{@link MechanicalSettingsIT} gives one member an extreme value for each option of {@code etcd --help} and each variable of
 * Go: alone, overriding the usual value, or in a configuration file next to it. If a client suffers, {@code recover} must name
 * the setting. {@code -Dsetting=PATTERN} chooses among them.
 */
package dev.quorate.feature.rescue.disasters;
