package org.chancery.engine.dmnanalysis;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Searches a region, axis by axis, for inputs that no other region covers. */
final class DecisionGapFinder {

    /** The regions that contain the partial input. The rest of the search depends only on this state. */
    private record SearchState(int axis, BitSet regions) {}

    private final InputRegion target;
    private final List<InputRegion> regions;
    private final int limit;
    private final DmnAnalysisBudget budget;
    private final Set<SearchState> visited = new HashSet<>();
    private final List<int[]> found = new ArrayList<>();
    private final int[] input;

    private DecisionGapFinder(InputRegion target, List<InputRegion> regions, int limit, DmnAnalysisBudget budget) {
        this.target = target;
        this.regions = regions;
        this.limit = limit;
        this.budget = budget;
        this.input = new int[target.sides().size()];
    }

    /** @return inputs from different gaps, up to the limit; empty only if the target is fully covered */
    static List<int[]> find(InputRegion target, List<InputRegion> regions, int limit, DmnAnalysisBudget budget) {
        DecisionGapFinder finder = new DecisionGapFinder(target, regions, limit, budget);
        BitSet all = new BitSet();
        all.set(0, regions.size());
        if (!target.isEmpty()) {
            finder.search(0, all);
        }
        return finder.found;
    }

    private void search(int axis, BitSet candidates) {
        if (candidates.isEmpty()) {
            for (int rest = axis; rest < input.length; rest++) {
                input[rest] = target.sides().get(rest).nextSetBit(0);
            }
            found.add(input.clone());
            return;
        }
        budget.spend(128 + candidates.size() / 8);
        if (!visited.add(new SearchState(axis, candidates))
                || candidates.stream().anyMatch(region -> regions.get(region).contains(target, axis, budget))) {
            return;
        }
        BitSet partitions = target.sides().get(axis);
        BitSet before = null;
        for (int partition = partitions.nextSetBit(0);
                partition >= 0 && found.size() < limit;
                partition = partitions.nextSetBit(partition + 1)) {
            BitSet remaining = narrow(candidates, axis, partition);
            if (!remaining.equals(before)) {
                input[axis] = partition;
                search(axis + 1, remaining);
            }
            before = remaining;
        }
    }

    private BitSet narrow(BitSet candidates, int axis, int partition) {
        budget.spend(8 + candidates.cardinality() + candidates.size() / 64);
        BitSet remaining = new BitSet();
        for (int region = candidates.nextSetBit(0); region >= 0; region = candidates.nextSetBit(region + 1)) {
            remaining.set(region, regions.get(region).sides().get(axis).get(partition));
        }
        return remaining;
    }
}
