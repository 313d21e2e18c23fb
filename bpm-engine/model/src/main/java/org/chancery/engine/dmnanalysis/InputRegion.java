package org.chancery.engine.dmnanalysis;

import java.util.BitSet;
import java.util.List;

/** A set of inputs, given by a set of partitions for each {@link InputAxis}. The bit sets must not be modified. */
record InputRegion(List<BitSet> sides) {

    boolean isEmpty() {
        return sides.stream().anyMatch(BitSet::isEmpty);
    }

    boolean intersects(InputRegion other, DmnAnalysisBudget budget) {
        for (int axis = 0; axis < sides.size(); axis++) {
            budget.spend(cost(sides.get(axis)));
            if (!sides.get(axis).intersects(other.sides.get(axis))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether this region contains the other on the given axis and all later ones. */
    boolean contains(InputRegion other, int from, DmnAnalysisBudget budget) {
        for (int axis = from; axis < sides.size(); axis++) {
            budget.spend(4 * cost(other.sides.get(axis)));
            BitSet outside = (BitSet) other.sides.get(axis).clone();
            outside.andNot(sides.get(axis));
            if (!outside.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Returns an input in both regions, which must intersect. */
    int[] commonPoint(InputRegion other) {
        int[] input = new int[sides.size()];
        for (int axis = 0; axis < input.length; axis++) {
            BitSet both = (BitSet) sides.get(axis).clone();
            both.and(other.sides.get(axis));
            input[axis] = both.nextSetBit(0);
        }
        return input;
    }

    private static long cost(BitSet side) {
        return 2 + side.length() / 1024;
    }
}
