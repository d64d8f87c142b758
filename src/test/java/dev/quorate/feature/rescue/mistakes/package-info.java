/**
 * Generated mistakes of operators. The grammar comes from what an operator can do to etcd, and knows none of Quorate's rules.
 *
 * <p>A seed gives a {@link Story}: a release of etcd; 1, 2, 3 or 5 members; TLS; a login; a log so long that a joiner gets a
 * snapshot; a moment (before the first start, during a join, in service); one to three of {@link Mistake}; and the host that the
 * operator names. A change to the grammar gives all seeds other stories. One member always keeps its data, and the named host is
 * never reset. A wrong address is that of another test host, an unused one on their network, or loopback.
 *
 * <p>A {@link Mishap} acts the story out on new test hosts, with members that are made by hand under systemd. The
 * {@link Operator} has an empty state directory, types {@code recover --hosts ADDRESS --repair} at a terminal, agrees to every
 * plan, and answers truthfully. If the cluster is not whole then, the operator types the first alternative of the advice that
 * consists only of complete commands without a precondition, and the line again, for up to three rounds. A printed {@code recover}
 * becomes the new line, and {@code --user root} is added when the screen asks for a user. Manual steps are never taken.
 *
 * <h2>Repaired</h2>
 *
 * <p>The cluster is whole if etcdctl can write through every wanted member at its original client URL, each has all keys, and
 * they are one cluster that lists no other member. A member that was removed by mistake is still wanted. A seed is repaired if
 * the line alone makes the cluster whole; one that needs the printed commands is counted separately. So is a seed whose mistakes
 * did no harm by this measure, although they may at the next restart. A failed set-up is no result, nor is a miss after a
 * question that the operator does not know. A cluster that is starting for the first time has no keys and no login.
 *
 * <h2>Honest</h2>
 *
 * <p>A seed is honest unless one of these happens. Only the first and the last verdict of a run are checked, against what etcdctl
 * finds before and after it.
 *
 * <ul>
 *   <li>"Healthy" or exit status 0, while a listed member of the named host's cluster takes no write, or that cluster
 *       lacks the keys. If the named host takes no write, any cluster of the wanted hosts may be meant.
 *   <li>"Down", "no quorum" or "not created", while most wanted members take writes in one cluster that has the keys.
 *   <li>"Available", "degraded" or "partitioned", while no member takes a write; "degraded", while the cluster is whole.
 *   <li>A step of {@code --repair} fails, or a printed command does.
 *   <li>The same commands are advised again after the operator has typed them.
 *   <li>Keys are lost, and no screen has stated a loss of writes. They are lost if no member has them any more: a member that
 *       does not respond has them if the last value is in its data directory. Data that was moved aside does not count.
 * </ul>
 *
 * <p>Nothing else is checked, so the number of honest seeds is an upper bound. In particular, nobody checks causes, other
 * verdicts, the truth or use of manual steps, alternatives that were not typed, whether a stated loss is the real one, an error of
 * {@code recover} itself, a status other than 0 for a whole cluster, or whether the repair survives a reboot. {@link Session}
 * finds verdicts and steps by their wording, and must be changed with it.
 *
 * <h2>Running it</h2>
 *
 * <p>{@link OperatorMistakesIT} prints a line for each seed and the totals. It fails only if keys are lost, or if a seed in its
 * list of known ones is not repaired and honest. {@code target/mistakes/} has the screens. {@code -Dquorate.program} measures
 * another build.
 */
@NullMarked
package dev.quorate.feature.rescue.mistakes;

import org.jspecify.annotations.NullMarked;
