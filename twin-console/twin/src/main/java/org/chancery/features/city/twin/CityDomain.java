package org.chancery.features.city.twin;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a file {@code NAME.domain} declares, each item by its name and in the file's order. The members are described in
 * {@code docs/reference/city-domains.md}. A missing text, list or map is empty.
 */
public record CityDomain(
        Map<String, Attribute> attributes,
        Map<String, Type> types,
        Map<String, Layer> layers,
        Map<String, Figure> figures,
        Map<String, Alert> alerts,
        Map<String, Wall> walls) {

    public static final String SUFFIX = ".domain";
    public static final int MAX_FILE_LENGTH = 40_000;

    private static final JsonMapper JSON = createMapper();

    private static JsonMapper createMapper() {
        JsonMapper.Builder builder = JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
        Stream.of(String.class, List.class, Map.class)
                .forEach(type -> builder.withConfigOverride(
                        type, it -> it.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY, Nulls.FAIL))));
        return builder.build();
    }

    /** Returns empty if the file is too long, or does not have this structure. Its schema tells what is wrong. */
    public static Optional<CityDomain> parse(String file) {
        try {
            return Optional.of(file)
                    .filter(text -> text.length() <= MAX_FILE_LENGTH)
                    .flatMap(text -> JSON.readTree(text).optional("domain"))
                    .map(domain -> JSON.treeToValue(domain, CityDomain.class));
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the items of each kind, by the name of their member. */
    public Map<String, Map<String, ?>> sections() {
        return Map.of(
                "attributes",
                attributes,
                "types",
                types,
                "layers",
                layers,
                "figures",
                figures,
                "alerts",
                alerts,
                "walls",
                walls);
    }

    /** A text in both languages. If one is missing, the other serves for both. */
    public record Text(@JsonProperty("zh-CN") String zh, String en) {
        public String in(String languageTag) {
            return zh.isEmpty() || languageTag.equals("en") && !en.isEmpty() ? en : zh;
        }
    }

    /**
     * A reported quantity or state.
     *
     * @param unitCode a UN/CEFACT common code
     * @param values the possible states; empty for a number
     * @param text whether any other text is possible too
     * @param usual the state of a device that no case has changed
     */
    public record Attribute(
            Text label,
            Optional<Text> unit,
            String unitCode,
            Optional<Double> min,
            Optional<Double> max,
            Map<String, Text> values,
            boolean text,
            String usual) {
        public Attribute {
            requireNonNull(label);
        }

        public boolean isNumber() {
            return values.isEmpty() && !text;
        }

        public boolean isPossible(Object value) {
            return isNumber()
                    ? value instanceof Double number && number >= min.orElse(-1e15) && number <= max.orElse(1e15)
                    : values.containsKey(value) || text && value instanceof String;
        }
    }

    /** Where the readings of a type come from. */
    public enum Source {
        @JsonProperty("device")
        DEVICE,
        @JsonProperty("ngsi-ld")
        NGSI_LD,
        @JsonProperty("reports")
        REPORTS
    }

    /**
     * An entity type.
     *
     * @param source empty for a place, which has no readings
     * @param layer empty if it is only on the base map
     * @param attributes the first is the one that the map shows
     * @param observes the types that its link {@code observes} may point to; if there are any, it needs that link
     * @param requires {@code location}, {@code district} or both
     * @param service the service for which an operator can open a case about it
     * @param grade the fixed grade of a place, from 1 to 4
     * @param silentAfterMinutes replaces the city's limit for the alert about a device that has stopped reporting
     */
    public record Type(
            Text label,
            Optional<Source> source,
            String layer,
            Map<String, Reading> attributes,
            List<String> observes,
            List<String> requires,
            String service,
            Optional<Integer> grade,
            Optional<Integer> staleAfterMinutes,
            Optional<Integer> silentAfterMinutes,
            boolean hideInLegend) {
        public Type {
            requireNonNull(label);
        }

        public boolean isFrom(Source other) {
            return source.equals(Optional.of(other));
        }

        /** Returns the attribute that the map shows; empty if it has none. */
        public String shown() {
            return attributes.keySet().stream().findFirst().orElse("");
        }

        public boolean acceptsCommands() {
            return attributes.values().stream()
                    .anyMatch(reading -> !reading.setBy().isEmpty());
        }
    }

    /**
     * How one type reports an attribute.
     *
     * @param from the NGSI-LD property that holds it, if that has another name
     * @param curve points that convert that property's value, in ascending order
     * @param setBy the service whose cases may command it
     */
    public record Reading(String from, List<Point> curve, String setBy, Optional<Quality> quality) {

        /** Interpolates linearly, and continues the first and last segments beyond the curve's ends. */
        public double convert(double value) {
            if (curve.size() < 2) {
                return value;
            }
            int end = 1;
            while (end < curve.size() - 1 && curve.get(end).x() < value) {
                end++;
            }
            Point low = curve.get(end - 1);
            Point high = curve.get(end);
            return low.y() + (value - low.x()) * (high.y() - low.y()) / (high.x() - low.x());
        }
    }

    public record Point(double x, double y) {}

    /**
     * The expected behaviour of a working sensor.
     *
     * @param stuckAfterMinutes it does not report an identical value for this long
     * @param idle except this value, which means that it has nothing to measure
     * @param agreement how far one reading may lie outside the range of its neighbours
     * @param drift the same for an exponential moving average, whose time constant is {@code driftHours}
     */
    public record Quality(
            int stuckAfterMinutes,
            Optional<Double> idle,
            Optional<Tolerance> agreement,
            Optional<Tolerance> drift,
            int driftHours) {}

    /** The larger of an absolute amount, in the attribute's unit, and a fraction of the larger value. */
    public record Tolerance(double absolute, double relative) {
        public double at(double level) {
            return Math.max(absolute, relative * Math.abs(level));
        }
    }

    public enum Statistic {
        @JsonProperty("mean")
        MEAN,
        @JsonProperty("min")
        MIN,
        @JsonProperty("max")
        MAX,
        @JsonProperty("sum")
        SUM;

        /** @param values not empty */
        public double of(List<Double> values) {
            var all = values.stream().mapToDouble(Double::doubleValue).summaryStatistics();
            return switch (this) {
                case MEAN -> all.getAverage();
                case MIN -> all.getMin();
                case MAX -> all.getMax();
                case SUM -> all.getSum();
            };
        }
    }

    /**
     * A layer of the map.
     *
     * @param limits the highest value of the attribute in each grade but the last; only for display
     * @param lowIsWorse whether the grades go from high values to low ones, so that the limits are their lowest values
     * @param ungraded the name for what is not measured
     * @param combine gives the value of a place or district from those of its devices
     * @param districts the heading of the chart that compares districts
     * @param districtsCount the type that this chart counts, if the layer has no attribute
     */
    public record Layer(
            Text label,
            Optional<Text> legend,
            String attribute,
            List<Double> limits,
            List<Text> grades,
            Optional<Text> ungraded,
            Optional<Statistic> combine,
            Optional<Text> districts,
            String districtsCount,
            boolean lowIsWorse,
            boolean neutralColours,
            boolean showValues,
            boolean hideIfEmpty) {
        public Layer {
            requireNonNull(label);
        }

        /** Returns a number that is greater for a worse value. */
        public double severity(double value) {
            return lowIsWorse ? -value : value;
        }

        /** @param values not empty */
        public double combine(List<Double> values) {
            return combine.orElse(Statistic.MEAN).of(values);
        }
    }

    /**
     * A headline figure.
     *
     * @param note the line below it, in which {@code {0}} is the number of the layer's items in the highest grade
     * @param thousands the unit for a thousand times the attribute's unit
     */
    public record Figure(
            Text label,
            String layer,
            List<String> types,
            String attribute,
            Statistic statistic,
            Optional<Text> note,
            Optional<Text> thousands) {
        public Figure {
            requireNonNull(label);
            requireNonNull(statistic);
        }
    }

    /**
     * An alert rule. Its thresholds are in the decision table {@code SERVICE-watch}.
     *
     * @param subject the link from a device to what the alert is about; empty for the device itself
     * @param where a property that must be true for the device
     */
    public record Alert(
            Text label, String service, List<String> types, List<String> attributes, String subject, String where) {
        public Alert {
            requireNonNull(label);
        }
    }

    /**
     * A layout of the video wall.
     *
     * @param trends the layers whose highest readings are charted
     */
    public record Wall(Text label, List<String> layers, List<String> figures, List<String> trends) {
        public Wall {
            requireNonNull(label);
        }
    }
}
