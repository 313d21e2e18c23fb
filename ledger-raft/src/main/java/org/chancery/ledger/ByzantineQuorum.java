package org.chancery.ledger;

/** Quorum sizes for a group in which less than a third of the members lie (Malkhi and Reiter 1998, §5). */
public final class ByzantineQuorum {

    private ByzantineQuorum() {}

    /** Returns f = ⌊(n − 1)/3⌋, the most liars that n members tolerate. */
    public static int toleratedLiars(int members) {
        return Math.max(0, (members - 1) / 3);
    }

    /** Returns ⌈(n + f + 1)/2⌉, the smallest size at which any two quorums share an honest member. */
    public static int size(int members) {
        return (members + toleratedLiars(members)) / 2 + 1;
    }
}
