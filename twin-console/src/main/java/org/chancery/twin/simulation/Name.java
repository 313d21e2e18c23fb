package org.chancery.twin.simulation;

import org.chancery.twin.Entity;

/** The fictional name of an object in the city. It is data, as in a real register, rather than UI text. */
record Name(String zh, String en) {

    Name then(String moreZh, String moreEn) {
        return new Name(zh + moreZh, en + moreEn);
    }

    /** Appends a kind and a number, as in "Spruce Street lamp 12". */
    Name numbered(String kindZh, String kindEn, int number) {
        return then(number + "号" + kindZh, " " + kindEn + " " + number);
    }

    Entity of(String type, String key) {
        return Entity.of(type, key).called(zh, en);
    }
}
