package org.chancery.demo.town;

import java.util.Locale;
import java.util.stream.Stream;

/** The use of a parcel, with the dimensions of its buildings. */
enum LandUse {
    DWELLING('d', "苑", " Court", 0.78, 0.42, 9, 84),
    COMMERCE('c', "广场", " Plaza", 0.68, 0.66, 12, 170),
    INDUSTRY('i', "工业园", " Works", 0.86, 0.72, 8, 30),
    SITE('s', "工地", " Building Site", 0.5, 0.45, 4, 36),
    PUBLIC('p', "学园", " Campus", 0.74, 0.46, 10, 30),
    PARK('k', "公园", " Park", 0, 0, 0, 0);

    final char letter;
    final BilingualName suffix;

    /** The share of its lot's width and depth that a building covers. */
    final double widthShare;

    final double depthShare;

    /** In metres. */
    final int minHeight;

    final int maxHeight;

    LandUse(char letter, String zh, String en, double widthShare, double depthShare, int minHeight, int maxHeight) {
        this.letter = letter;
        this.suffix = new BilingualName(zh, en);
        this.widthShare = widthShare;
        this.depthShare = depthShare;
        this.minHeight = minHeight;
        this.maxHeight = maxHeight;
    }

    static LandUse of(char letter) {
        return Stream.of(values()).filter(it -> it.letter == letter).findAny().orElseThrow();
    }

    static LandUse fromTerm(String term) {
        return valueOf(term.toUpperCase(Locale.ROOT));
    }

    String term() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the spacing between buildings, in metres. */
    double lotSize(CityDistrict district) {
        return switch (this) {
            case DWELLING, COMMERCE -> 21 + 16 * district.heightFactor;
            case PUBLIC -> 42;
            case INDUSTRY, SITE, PARK -> 46;
        };
    }
}
