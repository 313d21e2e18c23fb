package org.chancery.engine.expression;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.value.CaseValues;
import org.kie.dmn.feel.lang.Type;
import org.kie.dmn.feel.lang.ast.BaseNode;
import org.kie.dmn.feel.lang.impl.MapBackedType;
import org.kie.dmn.feel.lang.types.BuiltInType;
import org.kie.dmn.feel.lang.types.GenListType;
import org.kie.dmn.feel.util.BuiltInTypeUtils;

/**
 * A built-in type, one of Camunda's number types, or an item definition (DMN 1.5 §7.3.2). An unknown name means any.
 *
 * @param base the name of the type that this one refines
 * @param declared the file's item definitions by name
 */
record DmnType(
        String base,
        boolean collection,
        Map<String, DmnType> components,
        Optional<BaseNode> allowed,
        Map<String, DmnType> declared) {

    /** Applies the implicit conversions of §10.3.2.9.4, and fails the step if the value still does not conform. */
    Object convert(Object value, FeelScope scope) {
        if (value == null || !collection) {
            return convertItem(value, scope);
        }
        return (value instanceof List<?> list ? list : List.of(value))
                .stream().map(item -> convertItem(item, scope)).toList();
    }

    private Object convertItem(Object value, FeelScope scope) {
        if (value == null) {
            return null;
        }
        Type builtIn = builtIn();
        Object item = value instanceof List<?> list
                        && list.size() == 1
                        && builtIn != BuiltInType.UNKNOWN
                        && builtIn != BuiltInType.LIST
                ? list.getFirst()
                : value;
        if (declared.containsKey(base)) {
            item = scope.budget.step(base, () -> declared.get(base).convert(value, scope));
        } else if (item instanceof Map<?, ?> context) {
            Map<Object, Object> entries = new LinkedHashMap<>(context);
            entries.replaceAll((key, entry) ->
                    components.containsKey(key) ? components.get(key).convert(entry, scope) : entry);
            item = entries;
        } else if (!builtIn.isAssignableValue(item)) {
            item = FeelValues.parseTemporal(item, scope);
            item = builtIn == BuiltInType.DATE_TIME && item instanceof LocalDate day ? day.atStartOfDay() : item;
        }
        // Camunda's type date includes a time.
        FeelValues.requireType(builtIn.isAssignableValue(item)
                || builtIn == BuiltInType.DATE && BuiltInType.DATE_TIME.isInstanceOf(item));
        FeelValues.requireType(!(item instanceof BigDecimal number
                && base.matches("(?i)integer|long")
                && number.stripTrailingZeros().scale() > 0));
        FeelValues.requireType(allowed.isEmpty()
                || new UnaryTestMatcher(item, UnaryTestMatcher.INPUT, scope).matchesCell(allowed.get()));
        return item;
    }

    /** Also applies the conversions to and from strings that Camunda makes for the columns of a table. */
    Object convertCell(Object value, FeelScope scope) {
        Type builtIn = builtIn();
        return convert(
                switch (value) {
                    case null -> null;
                    case List<?> list -> list;
                    case String text
                    when builtIn == BuiltInType.NUMBER && text.matches("-?\\d{1,34}(\\.\\d{1,34})?") ->
                        new BigDecimal(text);
                    case String text
                    when builtIn == BuiltInType.BOOLEAN && text.matches("true|false") -> Boolean.valueOf(text);
                    default ->
                        builtIn == BuiltInType.STRING ? CaseValues.toText(FeelValues.export(value, base)) : value;
                },
                scope);
    }

    Type builtIn() {
        String name = declared.containsKey(base) ? "" : base.toLowerCase(Locale.ROOT);
        return switch (name) {
            case "" -> components.isEmpty() ? BuiltInType.UNKNOWN : BuiltInType.CONTEXT;
            case "integer", "long", "double" -> BuiltInType.NUMBER;
            case "datetime" -> BuiltInType.DATE_TIME;
            default -> BuiltInTypeUtils.determineTypeFromName(name.endsWith("duration") ? base : name);
        };
    }

    /** Returns the type for {@code instance of}. */
    Type toFeel(Function<String, Type> named) {
        Map<String, Type> fields = new HashMap<>();
        components.forEach((name, type) -> fields.put(name, type.toFeel(named)));
        Type item = declared.containsKey(base)
                ? named.apply(base)
                : fields.isEmpty() ? builtIn() : new MapBackedType(base, fields);
        return collection ? new GenListType(item) : item;
    }
}
