package org.chancery.engine.spi.template;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.spi.form.FormSchema;

/**
 * The extension properties of one task. A blank property counts as missing.
 *
 * @param values returns a property by name
 * @param department supplies the department of the first user task in the same scope
 */
public record TemplateProperties(Function<String, Optional<String>> values, Supplier<Optional<String>> department) {

    public static final String CODE = "[A-Za-z][\\w-]{0,39}";
    public static final String VARIABLE = "[A-Za-z]\\w{0,63}";

    /** The bound of a property that {@link #getMappings} parses. */
    public static final String MAPPINGS = "(?s).{1,4000}";

    /** A number of days and their {@linkplain SlaPolicy.Kind kind}, by default working days. */
    public static final String PERIOD = "[1-9]\\d{0,2}( (working|calendar|rolled))?";

    /** Thrown if a property is missing or invalid. The message is its name. */
    public static final class InvalidPropertyException extends RuntimeException {

        public InvalidPropertyException(String property) {
            super(property);
        }
    }

    public Optional<String> find(Property property) {
        return values.apply(property.name()).map(String::strip).filter(value -> !value.isEmpty());
    }

    public String get(Property property) {
        return find(property).orElseThrow(() -> new InvalidPropertyException(property.name()));
    }

    /** Returns the name of a variable that the task sets, and rejects those that belong to the engine. */
    public String getTarget(Property property) {
        String name = get(property);
        require(property, !isReserved(name));
        return name;
    }

    /** Parses {@code target=source, name} into sources by target. Rejects targets that belong to the engine. */
    public Map<String, String> getMappings(Property property) {
        Map<String, String> sources = new HashMap<>();
        for (String mapping : find(property).map(text -> text.split(",")).orElse(new String[0])) {
            List<String> names =
                    Stream.of(mapping.split("=", 2)).map(String::strip).toList();
            require(
                    property,
                    names.stream().allMatch(name -> name.matches(VARIABLE))
                            && !isReserved(names.getFirst())
                            && sources.put(names.getFirst(), names.getLast()) == null);
        }
        return Map.copyOf(sources);
    }

    private static boolean isReserved(String name) {
        return FormSchema.RESERVED.contains(name)
                || name.equals(SlaPolicy.PROMISED_DUE)
                || name.equals(SlaPolicy.STATUTORY_DUE);
    }

    public boolean isTrue(Property property) {
        return find(property).filter("true"::equals).isPresent();
    }

    /** Rejects the property unless the condition holds. */
    public void require(Property property, boolean valid) {
        if (!valid) {
            throw new InvalidPropertyException(property.name());
        }
    }

    /** @param period matches {@link #PERIOD} */
    public static SlaPolicy.Days parsePeriod(String period) {
        String[] parts = period.toUpperCase(Locale.ROOT).split(" ");
        return new SlaPolicy.Days(
                Integer.parseInt(parts[0]),
                parts.length == 1 ? SlaPolicy.Kind.WORKING : SlaPolicy.Kind.valueOf(parts[1]));
    }
}
