package org.chancery.twin.simulation;

import org.chancery.twin.Entity;

/** What something in the town is called. These are its data, as a real register would hold them, and all made up. */
record Name(String zh, String en) {

    Name then(String moreZh, String moreEn) {
        return new Name(zh + moreZh, en + moreEn);
    }

    /** The thing of this kind and number there: "Spruce Street lamp 12". */
    Name numbered(String kindZh, String kindEn, int number) {
        return then(number + "号" + kindZh, " " + kindEn + " " + number);
    }

    Entity of(String type, String key) {
        return Entity.of(type, key).called(zh, en);
    }
}
