package org.chancery.perf.alerts;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** A ground-truth event. Times are seconds since the first midnight. */
record LabelledEpisode(EpisodeKind kind, String subject, long from, long until, double strength) {

    static final int HOUR = 3_600;
    static final int DAY = 24 * HOUR;
    static final String WHOLE_CITY = "city";

    /** Separates episodes of one subject, so that each alert can be attributed to one. */
    private static final int MIN_GAP_SECONDS = HOUR / 2;

    /** Generates random episodes at each kind's daily rate. Episodes of different subjects may overlap. */
    static List<LabelledEpisode> generate(List<CityEntity> city, int days, Random random) {
        List<LabelledEpisode> all = new ArrayList<>();
        for (EpisodeKind kind : EpisodeKind.values()) {
            List<String> subjects = subjects(city, kind.target);
            long wanted = all.size() + (long) Math.ceil(kind.perDay * days);
            for (int attempt = 0; all.size() < wanted && attempt < 10_000; attempt++) {
                LabelledEpisode drawn = draw(kind, subjects.get(random.nextInt(subjects.size())), days, random);
                if (drawn.until + MIN_GAP_SECONDS < (long) days * DAY
                        && all.stream().noneMatch(drawn::isTooClose)) {
                    all.add(drawn);
                }
            }
        }
        return all;
    }

    private static LabelledEpisode draw(EpisodeKind kind, String subject, int days, Random random) {
        double hour = switch (kind.target) {
            case LAMP_AT_NIGHT -> 19 + 6 * random.nextDouble();
            case LAMP_BY_DAY -> 6 + 7 * random.nextDouble();
            default -> 0.5 + 23.5 * random.nextDouble();
        };
        long from = (long) random.nextInt(days) * DAY + Math.round(hour * 60) * 60;
        double minutes = kind.minMinutes + (kind.maxMinutes - kind.minMinutes) * random.nextDouble();
        double strength = kind.minStrength + (kind.maxStrength - kind.minStrength) * random.nextDouble();
        return new LabelledEpisode(kind, subject, from, from + Math.round(minutes * 60), strength);
    }

    private boolean isTooClose(LabelledEpisode other) {
        return subject.equals(other.subject)
                && from < other.until + MIN_GAP_SECONDS
                && other.from < until + MIN_GAP_SECONDS;
    }

    boolean covers(long second) {
        return from <= second && second < until;
    }

    /** Returns the intensity from 0 to 1. Long episodes ramp up and down, over at most the given seconds. */
    double intensity(long second, double ramp) {
        return until - from < 6 * 60 || kind == EpisodeKind.PLUME
                ? 1
                : Math.min(1, Math.min(second - from, until - second) / Math.min(ramp, (until - from) / 4.0));
    }

    private static List<String> subjects(List<CityEntity> city, EpisodeKind.Target target) {
        Predicate<CityEntity> filter = switch (target) {
            case CITY -> entity -> false;
            case CORRIDOR -> hasType(CityVocabulary.CORRIDOR);
            case DISTRICT -> hasType(CityVocabulary.DISTRICT);
            case LAMP_AT_NIGHT, LAMP_BY_DAY -> hasType(CityVocabulary.LAMP);
            case METER -> hasType(CityVocabulary.METER).and(entity -> !entity.isPersonal());
            case ENTRY -> entity -> entity.value(CityVocabulary.ENTRY).isPresent();
            case DETECTOR -> hasType(CityVocabulary.DETECTOR);
            case STATION -> hasType(CityVocabulary.AIR_STATION);
            case ANY -> entity -> entity.value(CityVocabulary.PERIOD).isPresent();
        };
        return target == EpisodeKind.Target.CITY
                ? List.of(WHOLE_CITY)
                : city.stream().filter(filter).map(CityEntity::id).toList();
    }

    private static Predicate<CityEntity> hasType(String type) {
        return entity -> entity.type().equals(type);
    }
}
