package org.chancery.perf.alerts;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/** A ground-truth event. Times are seconds since the first midnight. */
record Episode(Kind kind, String subject, long from, long until, double strength) {

    static final int HOUR = 3_600;
    static final int DAY = 24 * HOUR;
    static final String TOWN = "town";

    /** Separates episodes of one subject, so that each alert can be attributed to one. */
    private static final int APART = HOUR / 2;

    /** Generates random episodes at each kind's daily rate. Episodes of different subjects may overlap. */
    static List<Episode> of(List<Entity> town, int days, Random random) {
        List<Episode> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<String> subjects = subjects(town, kind.target);
            long wanted = all.size() + (long) Math.ceil(kind.aDay * days);
            for (int attempt = 0; all.size() < wanted && attempt < 10_000; attempt++) {
                Episode drawn = draw(kind, subjects.get(random.nextInt(subjects.size())), days, random);
                if (drawn.until + APART < (long) days * DAY && all.stream().noneMatch(drawn::crowds)) {
                    all.add(drawn);
                }
            }
        }
        return all;
    }

    private static Episode draw(Kind kind, String subject, int days, Random random) {
        double hour = switch (kind.target) {
            case LAMP_AT_NIGHT -> 19 + 6 * random.nextDouble();
            case LAMP_BY_DAY -> 6 + 7 * random.nextDouble();
            default -> 0.5 + 23.5 * random.nextDouble();
        };
        long from = (long) random.nextInt(days) * DAY + Math.round(hour * 60) * 60;
        double minutes = kind.shortest + (kind.longest - kind.shortest) * random.nextDouble();
        double strength = kind.weakest + (kind.strongest - kind.weakest) * random.nextDouble();
        return new Episode(kind, subject, from, from + Math.round(minutes * 60), strength);
    }

    private boolean crowds(Episode other) {
        return subject.equals(other.subject) && from < other.until + APART && other.from < until + APART;
    }

    boolean covers(long second) {
        return from <= second && second < until;
    }

    /** Returns the intensity from 0 to 1. Long episodes ramp up and down, over at most the given seconds. */
    double share(long second, double ramp) {
        return until - from < 6 * 60 || kind == Kind.PLUME
                ? 1
                : Math.min(1, Math.min(second - from, until - second) / Math.min(ramp, (until - from) / 4.0));
    }

    private static List<String> subjects(List<Entity> town, Kind.Target target) {
        Predicate<Entity> meant = switch (target) {
            case TOWN -> entity -> false;
            case CORRIDOR -> is(Terms.CORRIDOR);
            case DISTRICT -> is(Terms.DISTRICT);
            case LAMP_AT_NIGHT, LAMP_BY_DAY -> is(Terms.LAMP);
            case METER -> is(Terms.METER).and(entity -> !entity.isPersonal());
            case ENTRY -> entity -> entity.value(Terms.ENTRY).isPresent();
            case DETECTOR -> is(Terms.DETECTOR);
            case STATION -> is(Terms.AIR_STATION);
            case ANY -> entity -> entity.value(Terms.PERIOD).isPresent();
        };
        return target == Kind.Target.TOWN
                ? List.of(TOWN)
                : town.stream().filter(meant).map(Entity::id).toList();
    }

    private static Predicate<Entity> is(String type) {
        return entity -> entity.type().equals(type);
    }
}
