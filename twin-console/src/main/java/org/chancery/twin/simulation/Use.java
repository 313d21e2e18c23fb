package org.chancery.twin.simulation;

import java.util.Locale;
import java.util.stream.Stream;

/** The use of a parcel, with the dimensions of its buildings. */
enum Use {
    DWELLING('d', "苑", " Court", 0.78, 0.42, 9, 84),
    COMMERCE('c', "广场", " Plaza", 0.68, 0.66, 12, 170),
    INDUSTRY('i', "工业园", " Works", 0.86, 0.72, 8, 30),
    SITE('s', "工地", " Building Site", 0.5, 0.45, 4, 36),
    PUBLIC('p', "学园", " Campus", 0.74, 0.46, 10, 30),
    PARK('k', "公园", " Park", 0, 0, 0, 0);

    final char letter;
    final Name suffix;

    /** The share of its lot's width and depth that a building covers. */
    final double wide;

    final double deep;

    /** In metres. */
    final int lowest;

    final int highest;

    Use(char letter, String zh, String en, double wide, double deep, int lowest, int highest) {
        this.letter = letter;
        this.suffix = new Name(zh, en);
        this.wide = wide;
        this.deep = deep;
        this.lowest = lowest;
        this.highest = highest;
    }

    static Use of(char letter) {
        return Stream.of(values()).filter(it -> it.letter == letter).findAny().orElseThrow();
    }

    static Use called(String term) {
        return valueOf(term.toUpperCase(Locale.ROOT));
    }

    String term() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the spacing between buildings, in metres. */
    double lot(District district) {
        return switch (this) {
            case DWELLING, COMMERCE -> 21 + 16 * district.rise;
            case PUBLIC -> 42;
            case INDUSTRY, SITE, PARK -> 46;
        };
    }
}
