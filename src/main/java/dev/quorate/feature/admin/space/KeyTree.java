package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The keys below a prefix as a tree. The groups with most data are opened first, until there is no room for more, so the
 * number of reads depends on the size of the tree and not on the number of keys.
 *
 * @param branches in the order in which they are shown; the first is the whole tree
 */
record KeyTree(List<Branch> branches) {

    private static final int MAX_CHILDREN = 12;

    /**
     * A group of keys in the tree.
     *
     * @param parent the prefix of the branch that it belongs to
     * @param depth 0 for the whole tree
     * @param rest whether it is not one prefix, but everything that follows the branch before it
     */
    record Branch(KeyGroup group, Bytes parent, int depth, boolean rest) {

        private boolean canOpen(int deepest) {
            return !rest && depth < deepest && !group.range().isSingle() && group.count() > 0;
        }
    }

    KeyTree {
        branches = List.copyOf(branches);
    }

    /**
     * @param deepest how many levels to open at most
     * @param max maximum number of branches
     */
    static KeyTree of(Keys keys, Bytes prefix, int deepest, int max) throws InterruptedException {
        PrefixSizes groups = PrefixSizes.of(keys, prefix);
        List<Branch> branches = new ArrayList<>();
        branches.add(new Branch(groups.group(KeyRange.prefix(prefix)), Bytes.EMPTY, 0, false));
        Set<Branch> visited = new HashSet<>();
        Optional<Branch> largest = largest(branches, visited, deepest);
        while (largest.isPresent() && branches.size() + 1 < max) {
            Branch branch = largest.get();
            visited.add(branch);
            Bytes base = branch.depth == 0 ? prefix : branch.group.prefix();
            int room = Math.min(MAX_CHILDREN, max - branches.size() - 1);
            branches.addAll(branches.indexOf(branch) + 1, children(groups, branch, base, room));
            largest = largest(branches, visited, deepest);
        }
        return new KeyTree(summed(branches));
    }

    /** The same branches, but the size of an open one is the sum of those below it, which is more exact than its estimate. */
    private static List<Branch> summed(List<Branch> branches) {
        List<Branch> summed = new ArrayList<>(branches);
        for (int index = branches.size() - 2; index >= 0; index--) {
            Branch branch = summed.get(index);
            long below = 0;
            for (int next = index + 1; next < summed.size() && summed.get(next).depth > branch.depth; next++) {
                below += summed.get(next).depth == branch.depth + 1
                        ? summed.get(next).group.bytes()
                        : 0;
            }
            if (summed.get(index + 1).depth > branch.depth) {
                KeyGroup group = new KeyGroup(branch.group.range(), branch.group.count(), below);
                summed.set(index, new Branch(group, branch.parent, branch.depth, branch.rest));
            }
        }
        return summed;
    }

    private static Optional<Branch> largest(List<Branch> branches, Set<Branch> visited, int deepest) {
        return branches.stream()
                .filter(branch -> branch.canOpen(deepest) && !visited.contains(branch))
                .max(Comparator.comparingLong(branch -> branch.group.bytes()));
    }

    /** The groups below {@code branch}. None if it has only single keys, and too many of them to show. */
    private static List<Branch> children(PrefixSizes groups, Branch branch, Bytes base, int room) {
        List<KeyGroup> found = groups.below(base, room);
        if (found.size() == 1 && found.getFirst().prefix().equals(base)) {
            return List.of();
        }
        Optional<KeyGroup> rest = found.size() < room ? Optional.empty() : groups.rest(base, found.getLast());
        if (rest.isPresent() && found.stream().allMatch(group -> group.range().isSingle())) {
            return List.of();
        }
        List<Branch> children = new ArrayList<>();
        found.forEach(group -> children.add(new Branch(group, base, branch.depth + 1, false)));
        rest.ifPresent(group -> children.add(new Branch(group, base, branch.depth + 1, true)));
        return children;
    }
}
