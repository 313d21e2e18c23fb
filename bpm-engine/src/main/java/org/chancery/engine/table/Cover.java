package org.chancery.engine.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Searches a region, axis by axis, for inputs that no other region covers. */
final class Cover {

    /** The regions that contain the partial input. The rest of the search depends only on this state. */
    private record Way(int axis, BitSet boxes) {}

    private final Box wanted;
    private final List<Box> boxes;
    private final int most;
    private final Effort effort;
    private final Set<Way> gone = new HashSet<>();
    private final List<int[]> found = new ArrayList<>();
    private final int[] input;

    private Cover(Box wanted, List<Box> boxes, int most, Effort effort) {
        this.wanted = wanted;
        this.boxes = boxes;
        this.most = most;
        this.effort = effort;
        this.input = new int[wanted.sides().size()];
    }

    /** @return inputs from different gaps, up to the limit; empty only if the target is fully covered */
    static List<int[]> gaps(Box wanted, List<Box> boxes, int most, Effort effort) {
        Cover cover = new Cover(wanted, boxes, most, effort);
        BitSet all = new BitSet();
        all.set(0, boxes.size());
        if (!wanted.isEmpty()) {
            cover.search(0, all);
        }
        return cover.found;
    }

    private void search(int axis, BitSet holding) {
        if (holding.isEmpty()) {
            for (int rest = axis; rest < input.length; rest++) {
                input[rest] = wanted.sides().get(rest).nextSetBit(0);
            }
            found.add(input.clone());
            return;
        }
        effort.spend(128 + holding.size() / 8);
        if (!gone.add(new Way(axis, holding))
                || holding.stream().anyMatch(box -> boxes.get(box).holds(wanted, axis, effort))) {
            return;
        }
        BitSet pieces = wanted.sides().get(axis);
        BitSet before = null;
        for (int piece = pieces.nextSetBit(0);
                piece >= 0 && found.size() < most;
                piece = pieces.nextSetBit(piece + 1)) {
            BitSet still = stillHolding(holding, axis, piece);
            if (!still.equals(before)) {
                input[axis] = piece;
                search(axis + 1, still);
            }
            before = still;
        }
    }

    private BitSet stillHolding(BitSet holding, int axis, int piece) {
        effort.spend(8 + holding.cardinality() + holding.size() / 64);
        BitSet still = new BitSet();
        for (int box = holding.nextSetBit(0); box >= 0; box = holding.nextSetBit(box + 1)) {
            still.set(box, boxes.get(box).sides().get(axis).get(piece));
        }
        return still;
    }
}
