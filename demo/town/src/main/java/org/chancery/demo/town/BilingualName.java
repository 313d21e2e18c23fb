package org.chancery.demo.town;

import org.chancery.features.city.twin.CityEntity;

/** The fictional name of an object in the city. It is data, as in a real register, rather than UI text. */
record BilingualName(String zh, String en) {

    BilingualName append(String suffixZh, String suffixEn) {
        return new BilingualName(zh + suffixZh, en + suffixEn);
    }

    /** Appends a kind and a number, as in "Spruce Street lamp 12". */
    BilingualName numbered(String kindZh, String kindEn, int number) {
        return append(number + "号" + kindZh, " " + kindEn + " " + number);
    }

    CityEntity toEntity(String type, String key) {
        return CityEntity.of(type, key).withName(zh, en);
    }
}
